package io.rialto.client.sdk;

import io.rialto.client.sdk.RetryingCall.RefusalNote;
import io.rialto.client.sdk.Throttles.Limit;
import io.rialto.proto.shape.Throttling;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One command's way through the {@link Throttles} of its login. Loop thread only. */
final class ThrottledCall {
  private final Wires wires;
  private final String kind;
  private final long order;
  private final BooleanSupplier hasExpired;
  private final Runnable resume;
  private final Consumer<RefusalNote> expire;

  private final Set<Limit> limits = EnumSet.of(Limit.COMMANDS);

  /** The throttles that have admitted its next attempt, each with its round. */
  private final Map<Throttle, Long> admissions = new HashMap<>();

  /** Null unless it is queued. */
  private Throttle waitsAt;

  /**
   * @param order unique among the calls of its kind; the lowest goes first
   * @param hasExpired whether it is too late for another attempt
   * @param resume run when its turn has come; it must ask {@link #mayGo} again
   * @param expire run instead if that is too late, with the limit's latest refusal
   */
  ThrottledCall(
      Wires wires,
      String kind,
      long order,
      BooleanSupplier hasExpired,
      Runnable resume,
      Consumer<RefusalNote> expire) {
    this.wires = wires;
    this.kind = kind;
    this.order = order;
    this.hasExpired = hasExpired;
    this.resume = resume;
    this.expire = expire;
  }

  static boolean isRateLimit(RefusalNote note) {
    return Throttling.isRateLimit(note.code(), note.message());
  }

  /** Whether an attempt may be sent now. If not, the call is queued. */
  boolean mayGo() {
    for (Limit limit : limits) {
      Throttle throttle = wires.throttles().find(wires, limit);
      if (throttle != null && !admissions.containsKey(throttle) && !throttle.enter(this)) {
        waitsAt = throttle;
        return false;
      }
    }
    return true;
  }

  /** A leader has answered its attempt, in whatever way. */
  void answered(RefusalNote note) {
    Map<Throttle, Long> used = new HashMap<>(admissions);
    admissions.clear();
    Limit met =
        Throttling.isLookupLimit(note.code(), note.message())
            ? Limit.LOOKUPS
            : isRateLimit(note) ? Limit.COMMANDS : null;
    if (met != null) {
      limits.add(met);
      wires.throttles().open(wires, met).refused(note, kind);
    }
    for (Limit limit : Limit.values()) {
      Throttle throttle = wires.throttles().find(wires, limit);
      Long round = used.get(throttle);
      if (round != null && limit == Limit.LOOKUPS && met == Limit.COMMANDS) {
        // The attempt did not get as far as the lookup.
        admissions.put(throttle, round);
      } else if (round != null) {
        // Later, so that no other call goes on in the middle of this one's reply.
        wires.loop().execute(() -> throttle.passed(round));
      }
    }
  }

  /** The latest refusal of the limit for which it is queued. */
  RefusalNote waitsFor() {
    return waitsAt.refusal();
  }

  /** It waits no longer. */
  void leave() {
    if (waitsAt != null) {
      waitsAt.remove(this);
      waitsAt = null;
    }
  }

  String kind() {
    return kind;
  }

  long order() {
    return order;
  }

  boolean hasExpired() {
    return hasExpired.getAsBoolean();
  }

  void admitted(Throttle throttle, long round) {
    waitsAt = null;
    admissions.put(throttle, round);
  }

  void resume() {
    resume.run();
  }

  void expire(RefusalNote refusal) {
    if (waitsAt != null) {
      leave();
      expire.accept(refusal);
    }
  }
}
