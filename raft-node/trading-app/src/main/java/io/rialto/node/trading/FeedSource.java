package io.rialto.node.trading;

import io.rialto.node.application.AskedQuery;
import io.rialto.node.archive.ArchiveException;
import io.rialto.node.archive.AuditHistory;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.Tier;
import io.rialto.node.machine.trading.QueryContext;
import io.rialto.node.machine.trading.QueryContext.Obstacle;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * The audit log for one page of events. It runs on a query thread, so only a few pages read the
 * archive at a time, and none waits long for it: a download goes on in the background, and the next
 * attempt finds it cached.
 */
final class FeedSource implements QueryContext.AuditSource {
  /** How long a page of archived events waits for a download. */
  private static final int EVENT_ARCHIVE_WAIT_MILLIS_MAX = 1_500;

  private final AskedQuery query;
  private final String user;
  private final Semaphore archiveReaders;
  private final AuditHistory history;
  private final long beganNanos = System.nanoTime();

  FeedSource(AskedQuery query, String user, Semaphore archiveReaders) {
    this.query = query;
    this.user = user;
    this.archiveReaders = archiveReaders;
    history = query.archive().history(query.view(), this::giveUpIfLate);
  }

  @Override
  public long visibleFromMillis() {
    long shownMillis = Tier.of(query.view(), query.asker().user()).historyMillis();
    return shownMillis == 0 ? 0 : query.view().applied().logTimeMillis() - shownMillis;
  }

  @Override
  public long firstVisibleIndex() {
    long applied = query.view().applied().index();
    try {
      return history.startOf(visibleFromMillis(), 0, applied);
    } catch (ArchiveException | Overdue unreadable) {
      return roughlyFirstVisibleIndex();
    }
  }

  /** It reads no object, and so may be early by a segment. */
  private long roughlyFirstVisibleIndex() {
    return history.startOf(visibleFromMillis(), Long.MAX_VALUE, query.view().applied().index());
  }

  @Override
  public Optional<Obstacle> blocks(
      long fromIndex, LongConsumer progress, Predicate<AuditBlock> visitor) {
    if (history.lacksDeleted(user, fromIndex, Long.MAX_VALUE)) {
      return Optional.of(
          new Obstacle(Obstacle.Kind.DELETED, history.deletion(), history.deletedUpTo()));
    }
    int permits = fromIndex < history.firstLocalIndex() && history.deletedUpTo() == 0 ? 1 : 0;
    if (!archiveReaders.tryAcquire(permits)) {
      return Optional.of(
          new Obstacle(Obstacle.Kind.BUSY, "too many read archived events at once", 0));
    }
    long upToIndex = query.view().applied().index();
    try {
      history.blocks(user, fromIndex, upToIndex, progress, visitor);
      return Optional.empty();
    } catch (Overdue slow) {
      return Optional.of(new Obstacle(Obstacle.Kind.BUSY, slow.getMessage(), 0));
    } catch (ArchiveException fault) {
      return Optional.of(obstacle(fault, fromIndex, upToIndex));
    } finally {
      archiveReaders.release(permits);
    }
  }

  /** A fault's own message names the store, which `archive status` shows to operators only. */
  private Obstacle obstacle(ArchiveException fault, long fromIndex, long upToIndex) {
    if (fault.kind() == ArchiveException.Kind.LOST) {
      return new Obstacle(
          Obstacle.Kind.LOST,
          "the archive has lost the next events, up to log index " + fault.lostUpToIndex(),
          fault.lostUpToIndex());
    }
    if (fault.kind() == ArchiveException.Kind.UNREACHABLE) {
      return new Obstacle(
          Obstacle.Kind.BUSY, "the archive with the next events cannot be reached", 0);
    }
    if (visibleFromMillis() > 0 && fromIndex < roughlyFirstVisibleIndex()) {
      return new Obstacle(Obstacle.Kind.HIDDEN, "", 0);
    }
    return new Obstacle(
        Obstacle.Kind.BUSY,
        query.archive().restoreIfCold(fault, query.view(), user, fromIndex, upToIndex).getMessage(),
        0);
  }

  private void giveUpIfLate() {
    if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos)
        > EVENT_ARCHIVE_WAIT_MILLIS_MAX) {
      throw new Overdue();
    }
  }

  private static final class Overdue extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Overdue() {
      super("the next events are being fetched from the archive");
    }
  }
}
