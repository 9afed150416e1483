package io.rialto.node.sequencer;

import io.rialto.node.clock.ClockLimits;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.proto.cluster.RewindTimeReply;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a leader does while log time is ahead of the clocks, and how it sets log time back. Only an
 * operator knows which of the two is wrong, so a rewind is never automatic. Used by the sequencer's
 * thread.
 *
 * <p>One wrong clock of three cannot move log time, but a single node's can, and so can a majority
 * with the same wrong time. While log time then stalls, all quotes and pending orders are expired,
 * so that nothing trades at an old price. Logins, request ids and backups do not expire, and other
 * commands continue with the wrong time.
 *
 * <p>After a rewind, log time passes through the same values again. A delayed attempt looks current
 * by its {@code sent_millis} if its delay equals the length of the rewind to within 50 s, and a
 * dated request id looks new while log time is within a minute of its date. Either matters only
 * once the request id has expired.
 */
public final class TimeRewind implements EntryContributor {
  private static final Logger LOG = LoggerFactory.getLogger(TimeRewind.class);

  private final ReplicatedMachine machine;
  private final Stamps stamps;
  private final EntryAssembly assembly;
  private final ExternalInput input;
  private final BooleanSupplier isMoreDue;

  /** Null unless a rewind is requested. */
  private CompletableFuture<RewindTimeReply> request;

  /** Log time before the entry that asks for the rewind; 0 unless that entry is in flight. */
  private long fromMillis;

  /**
   * @param isMoreDue whether the state machine has work left that is due at the present log time
   */
  TimeRewind(
      ReplicatedMachine machine,
      Stamps stamps,
      EntryAssembly assembly,
      ExternalInput input,
      BooleanSupplier isMoreDue) {
    this.machine = machine;
    this.stamps = stamps;
    this.assembly = assembly;
    this.input = input;
    this.isMoreDue = isMoreDue;
  }

  /** The diagnosis for an operator; empty unless log time is too far ahead of the clock. */
  public static Optional<String> diagnosis(long logTimeMillis, long clockMillis) {
    return isAhead(logTimeMillis, clockMillis)
        ? Optional.of(
            "log time ("
                + Instant.ofEpochMilli(logTimeMillis)
                + ") is ahead of the nodes' clocks. If the clocks are right, run"
                + " `rialto cluster rewind-time`"
                + " (docs/operating/runbook.md#log-time-is-ahead)")
        : Optional.empty();
  }

  private static boolean isAhead(long logTimeMillis, long clockMillis) {
    return logTimeMillis - clockMillis > ClockLimits.LOG_TIME_AHEAD_MILLIS_MAX;
  }

  /**
   * The next entry's stamp. Stalled log time would keep the last input valid indefinitely, so it is
   * first moved past the expiry of that input and of all that rests on it.
   */
  long stamp() {
    long stamp = stamps.millis();
    long logTime = assembly.logTimeAt(stamp);
    if (!isRequested() && !isAhead(logTime, stamp)) {
      return stamp;
    }
    long expired = input.expiryMillis();
    return expired > logTime ? expired : stamp;
  }

  void request(CompletableFuture<RewindTimeReply> reply) {
    long logTime = machine.standing().applied().logTimeMillis();
    OptionalLong now = stamps.confirmedWallMillis();
    if (isRequested()) {
      refuse(reply, Refusal.unavailable("another rewind is in progress"));
    } else if (now.isEmpty()) {
      refuse(reply, Refusal.unavailable("no majority confirms the leader's clock"));
    } else if (!isAhead(logTime, now.getAsLong())) {
      reply.complete(
          RewindTimeReply.newBuilder().setFromMillis(logTime).setToMillis(logTime).build());
    } else {
      // The clock may have been corrected during this term.
      stamps.elected();
      request = reply;
    }
  }

  boolean isRequested() {
    return request != null;
  }

  /** Entries go one at a time and without commands, so none is built for the wrong time. */
  @Override
  public boolean needsLoneEntries() {
    return isRequested();
  }

  @Override
  public void addTo(EntryBuilder entry) {
    if (isRequested() && !entry.carriesJar()) {
      entry.excludeOperations();
      if (!isMoreDue.getAsBoolean()) {
        mark(entry, entry.stampMillis());
      }
    }
  }

  /** Has the entry ask for the requested rewind, unless its stamp moves log time forward. */
  private void mark(EntryBuilder entry, long stamp) {
    if (assembly.logTimeAt(stamp) > stamp) {
      fromMillis = assembly.logTimeAt(stamp);
      entry.rewindTime();
    } else if (stamp <= stamps.millis()) {
      fail(Refusal.unavailable("the clocks have caught up with log time"));
    }
  }

  /** While work is due, the next entry asks again. */
  @Override
  public void applied(EntryResult result) {
    if (fromMillis == 0) {
      return;
    }
    if (result.logTimeMillis() < fromMillis) {
      LOG.warn(
          "log time was rewound from {} at log index {}",
          Instant.ofEpochMilli(fromMillis),
          result.index());
      request.complete(
          RewindTimeReply.newBuilder()
              .setLogIndex(result.index())
              .setFromMillis(fromMillis)
              .setToMillis(result.logTimeMillis())
              .build());
      request = null;
    } else if (!result.moreIsDue()) {
      fail(
          Refusal.invalid(
              "the state machine refuses: its Service.rewindTime must return true"
                  + " (docs/operating/runbook.md#log-time-is-ahead)"));
    }
    fromMillis = 0;
  }

  @Override
  public void unconfirmed(Refusal refusal) {
    fail(refusal);
  }

  @Override
  public void dropWaiting(Refusal refusal) {
    fail(refusal);
  }

  /** Ends the request, if there is one. */
  private void fail(Refusal refusal) {
    if (isRequested()) {
      refuse(request, refusal);
    }
    request = null;
    fromMillis = 0;
  }

  private static void refuse(CompletableFuture<RewindTimeReply> reply, Refusal refusal) {
    reply.completeExceptionally(new RefusedException(refusal));
  }
}
