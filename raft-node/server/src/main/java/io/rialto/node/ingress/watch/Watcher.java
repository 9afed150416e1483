package io.rialto.node.ingress.watch;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.rialto.node.access.Identity;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.application.WatchLimits;
import io.rialto.node.application.WatchReplies;
import io.rialto.node.application.WatchView;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.ingress.reads.ReadCaller;
import io.rialto.node.ingress.reads.Readiness;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * One who watches. Nothing is kept for them between two looks but their place in the log: what they
 * were too slow for is found out anew. One thread at a time.
 */
final class Watcher {
  private static final long SIGN_NANOS =
      TimeUnit.MILLISECONDS.toNanos(WatchLimits.WATCH_SIGN_MILLIS);

  /** Whose accounts; nobody's name means everybody's. */
  private final Set<String> users;

  private final Identity identity;
  private final ServerCallStreamObserver<WatchReply> call;
  private final ReadCaller caller = ReadCaller.current();
  private final Readiness readiness;
  private long clusterLife;
  private long index;
  private boolean knowsNothing;
  private boolean isTold;
  private long toldNanos;
  private volatile boolean isServedElsewhere;
  private volatile boolean isOver;

  /** To be made before the service method returns. */
  Watcher(WatchRequest request, Identity identity, ServerCallStreamObserver<WatchReply> call) {
    this.users = new TreeSet<>(request.getUsersList());
    this.identity = identity;
    this.call = call;
    this.readiness = new Readiness(call);
    // By default a call is ready until 32 KB are unsent: hundreds of replies, each out of date.
    call.setOnReadyThreshold(1);
    this.clusterLife = request.getClusterLife();
    this.index = request.getAfterLogIndex();
    this.knowsNothing = index == 0;
  }

  /** What the watcher knows is of another life of the cluster. */
  void forget() {
    knowsNothing = true;
  }

  /** Whether a reply could be sent now. */
  boolean isReady() {
    return !isServedElsewhere && call.isReady();
  }

  /** The log index up to which the watcher was told. */
  long index() {
    return index;
  }

  ReadCaller caller() {
    return caller;
  }

  boolean isOver() {
    return isOver || call.isCancelled();
  }

  /** Another thread serves the watcher for a while, until it says otherwise. */
  void serveElsewhere(boolean now) {
    isServedElsewhere = now;
  }

  boolean isServedElsewhere() {
    return isServedElsewhere;
  }

  /** Whether a look has so much for the watcher that others should not wait for it. */
  boolean isMuch(WatchView look) {
    if (wantsEverything(look)) {
      return users.isEmpty();
    }
    return look.logIndex() - index > WatchLimits.WATCH_AT_ONCE_MAX
        || (users.isEmpty()
            && news(look)
                .map(changed -> changed.count() > WatchLimits.WATCH_AT_ONCE_MAX)
                .orElse(true));
  }

  /** Sends what is new, no faster than it is read; the thread may have to wait. */
  void tellPatiently(WatchView look, LongSupplier stallMillisMax) {
    if (!tell(look, call::onNext, () -> readiness.await(stallMillisMax))) {
      end(Readiness.stalled());
    }
  }

  /**
   * Sends what is new, or now and then that the log goes on without any. Returns false, and sends
   * nothing, if that has too many bytes.
   */
  boolean tellAtOnce(WatchView look) {
    List<WatchReply> parts = new ArrayList<>();
    BooleanSupplier fits =
        () ->
            parts.stream().mapToLong(WatchReply::getSerializedSize).sum()
                <= WatchLimits.WATCH_AT_ONCE_BYTES_MAX;
    boolean isWhole = tell(look, parts::add, fits);
    if (isWhole) {
      parts.forEach(call::onNext);
    }
    return isWhole;
  }

  /** False if {@code mayGoOn} has stopped it; the watcher's place is then unchanged. */
  private boolean tell(WatchView look, Consumer<WatchReply> out, BooleanSupplier mayGoOn) {
    Refusal refusal = refusal(look);
    if (refusal != null) {
      end(Failures.status(refusal));
      return true;
    }
    Optional<ApplicationAdapter.News> news = news(look);
    WatchReplies replies = new WatchReplies(look, news.isEmpty(), out, mayGoOn);
    boolean isWhole =
        news.isPresent() ? news.get().tell(users, replies) : look.tellAll(users, replies);
    if (!isWhole) {
      return false;
    }
    if (!isTold || !replies.isEmpty() || isTimeForSign(look)) {
      replies.end();
      isTold = true;
      toldNanos = System.nanoTime();
    }
    index = look.logIndex();
    clusterLife = look.clusterLife();
    knowsNothing = false;
    return true;
  }

  /** Where the log stands still nothing is said: another node may know more. */
  private boolean isTimeForSign(WatchView look) {
    return look.logIndex() > index && System.nanoTime() - toldNanos >= SIGN_NANOS;
  }

  /** By the state that is shown: a log-in may have ended since the last look. */
  private Refusal refusal(WatchView look) {
    Identity now = identity.in(look.view());
    return users.isEmpty()
        ? now.mayReadAll()
        : users.stream().map(now::mayRead).filter(Objects::nonNull).findFirst().orElse(null);
  }

  private boolean wantsEverything(WatchView look) {
    return knowsNothing || (clusterLife != 0 && clusterLife != look.clusterLife());
  }

  /** What the watcher does not know yet; empty if that is everything. */
  private Optional<ApplicationAdapter.News> news(WatchView look) {
    return wantsEverything(look) ? Optional.empty() : look.changedBehind(index);
  }

  /** Ends the call, if it is not over. */
  void end(Status status) {
    if (!isOver) {
      isOver = true;
      call.onError(status.asException());
    }
  }
}
