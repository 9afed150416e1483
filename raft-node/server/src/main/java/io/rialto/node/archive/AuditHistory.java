package io.rialto.node.archive;

import com.google.common.collect.Lists;
import io.rialto.node.machine.chassis.AccessEvent;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.ArchiveHoldings;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.chassis.KnownUsers;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.LogRanges;
import io.rialto.node.machine.chassis.Retention;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.shape.DurationText;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * All events of one view: from the archive up to its watermark, and from its rows after that. What
 * the archive cannot give, or the retention period has deleted, is an {@link ArchiveException},
 * never a gap. For one thread.
 */
public final class AuditHistory {
  private final StateReader view;
  private final ArchiveState state;
  private final ObjectCache cache;
  private final Runnable heartbeat;

  AuditHistory(StateReader view, ObjectCache cache, Runnable heartbeat) {
    this.view = view;
    this.state = ArchiveState.in(view);
    this.cache = cache;
    this.heartbeat = heartbeat;
  }

  /**
   * Visits the entries of a range in log order, until the visitor returns false.
   *
   * @param user only entries with events of this user; empty for all
   */
  public void blocks(String user, long fromIndex, long upToIndex, Predicate<AuditBlock> visitor) {
    blocks(user, fromIndex, upToIndex, end -> {}, visitor);
  }

  /** The same; {@code progress} is told the last log index of each segment that was visited. */
  public void blocks(
      String user,
      long fromIndex,
      long upToIndex,
      LongConsumer progress,
      Predicate<AuditBlock> visitor) {
    requireRetained(user, fromIndex, upToIndex);
    for (long end : segmentsOf(user, fromIndex, upToIndex)) {
      if (!blocks(Segments.endingAt(view, end), user, fromIndex, upToIndex, visitor)) {
        return;
      }
      progress.accept(end);
    }
    if (user.isEmpty()) {
      AuditReader.everyone(view, local(fromIndex), upToIndex, visitor);
    } else {
      AuditReader.ofUser(view, user, local(fromIndex), upToIndex, visitor);
    }
  }

  /** The log index up to which the retention period has deleted events; 0 if it has not. */
  public long deletedUpTo() {
    return state.deletedUpTo();
  }

  /** Whether deleted events of a user, or with "" of anybody, may have been in a range. */
  public boolean lacksDeleted(String user, long fromIndex, long upToIndex) {
    long last = Math.min(upToIndex, deletedUpTo());
    return Math.max(1, fromIndex) <= last && (user.isEmpty() || KnownUsers.has(view, user, last));
  }

  /** Throws if the range {@link #lacksDeleted}. */
  public void requireRetained(String user, long fromIndex, long upToIndex) {
    if (lacksDeleted(user, fromIndex, upToIndex)) {
      throw new ArchiveException(
          ArchiveException.Kind.DELETED,
          deletion() + "; `dumplog --retained` writes what is left",
          null,
          deletedUpTo());
    }
  }

  /** Says for people what is deleted. */
  public String deletion() {
    return "the retention period of "
        + DurationText.of(Duration.ofMillis(Retention.in(view).deletedBy().periodMillis()))
        + " has deleted the events up to log index "
        + deletedUpTo();
  }

  private boolean blocks(
      Segment segment, String user, long fromIndex, long upToIndex, Predicate<AuditBlock> visitor) {
    Set<Long> own =
        user.isEmpty() ? null : Set.copyOf(entriesOf(segment, user, fromIndex, upToIndex));
    return (own != null && own.isEmpty())
        || rows(
            segment,
            Table.AUDIT,
            (index, row) -> {
              boolean isWanted =
                  own == null ? index >= fromIndex && index <= upToIndex : own.contains(index);
              return !isWanted || visitor.test(AuditBlock.open(index, row));
            });
  }

  /** Where a user's latest entries in a range begin; 0 if it has no older ones, and had none. */
  public long pageStart(String user, long fromIndex, long upToIndex, int count) {
    Deque<Long> latest =
        AuditReader.latestEntriesOf(view, user, local(fromIndex), upToIndex, count + 1L);
    if (latest.size() > count) {
      return latest.getFirst() + 1;
    }
    List<Long> segments = segmentsOf(user, fromIndex, upToIndex);
    if (!latest.isEmpty() && (!segments.isEmpty() || lacksDeleted(user, fromIndex, upToIndex))) {
      // The next page waits for the archive or meets the deletion, and this one does not.
      return state.watermark() + 1;
    }
    for (long end : Lists.reverse(segments)) {
      Segment segment = Segments.endingAt(view, end);
      List<Long> own = entriesOf(segment, user, fromIndex, upToIndex);
      if (own.size() > count) {
        return own.get(own.size() - count);
      }
      if (!own.isEmpty()) {
        return end == segments.get(0) ? 0 : segment.content().firstIndex();
      }
    }
    return 0;
  }

  /**
   * A log index with the audit events from a log time on at or after it, and no earlier ones. It is
   * not exact below {@code fromIndex}, where no object is read.
   */
  public long startOf(long millis, long fromIndex, long appliedIndex) {
    LogClock clock = LogClock.in(view);
    long start =
        firstWhere(
            state.watermark() + 1,
            appliedIndex + 1,
            index -> clock.corrected(index, nextMillis(index)) >= millis);
    if (start > state.watermark() + 1) {
      return start;
    }
    List<Long> ends = Segments.ends(view, 0, state.watermark());
    int place =
        (int)
            firstWhere(
                0,
                ends.size(),
                at ->
                    clock.corrected(ends.get((int) at), content(ends.get((int) at)).lastMillis())
                        >= millis);
    if (place == ends.size()) {
      return start;
    }
    Segment segment = Segments.endingAt(view, ends.get(place));
    long[] first = {segment.content().firstIndex()};
    if (segment.content().firstMillis() < millis && segment.content().lastIndex() >= fromIndex) {
      rows(
          segment,
          Table.AUDIT,
          (index, row) -> {
            boolean isOlder = clock.corrected(index, AuditBlock.logTimeOf(row)) < millis;
            first[0] = isOlder ? index + 1 : first[0];
            return isOlder;
          });
    }
    return first[0];
  }

  /** Binary search below {@code end}, which is returned if the test holds nowhere. */
  private static long firstWhere(long begin, long end, LongPredicate holds) {
    long low = begin;
    long high = end;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (holds.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private long nextMillis(long fromIndex) {
    long[] millis = {Long.MAX_VALUE};
    AuditReader.everyone(
        view,
        fromIndex,
        Long.MAX_VALUE - 1,
        block -> {
          millis[0] = block.logTimeMillis();
          return false;
        });
    return millis[0];
  }

  /**
   * Visits the access log from a log index on, in log order. It leaves out what is declared lost,
   * because the declaration is a later event of the same log. What the retention period has deleted
   * is replaced by one event that says so, in the name of who set the period.
   */
  public void accessEvents(long fromIndex, Consumer<AccessEvent> visitor) {
    if (lacksDeleted("", fromIndex, Long.MAX_VALUE)) {
      Retention retention = Retention.in(view);
      visitor.accept(
          new AccessEvent(
              deletedUpTo(),
              retention.deletedUpToMillis(),
              AccessEvent.Kind.ACCESS,
              retention.deletedBy().actor(),
              "",
              0,
              deletion()));
    }
    for (long end : Segments.ends(view, fromIndex, state.watermark())) {
      Segment segment = Segments.endingAt(view, end);
      long[] left = {segment.content().accessEntries()};
      if (left[0] > 0 && !state.holdings().declaredLost().contains(end)) {
        rows(
            segment,
            Table.ACCESS_LOG,
            (index, row) -> {
              if (index >= fromIndex) {
                AccessEvent.decode(index, row).forEach(visitor);
              }
              return --left[0] > 0;
            });
      }
    }
    AccessReader.events(
        view,
        local(fromIndex),
        event -> {
          visitor.accept(event);
          return true;
        });
  }

  /** The first log index that is not archived. */
  public long firstLocalIndex() {
    return state.watermark() + 1;
  }

  /**
   * A log index from which on the archive has so many access events, or all. It reads no object.
   */
  public long archivedAccessStart(long count) {
    long left = count;
    for (long end : Lists.reverse(Segments.ends(view, 0, state.watermark()))) {
      left -= state.holdings().declaredLost().contains(end) ? 0 : content(end).accessEntries();
      if (left <= 0) {
        return content(end).firstIndex();
      }
    }
    return 0;
  }

  /** The last log indexes of the segments that may have events of a user, or with "" of anybody. */
  List<Long> segmentsOf(String user, long fromIndex, long upToIndex) {
    if (state.archivedUpTo() == 0) {
      return List.of();
    }
    long first = user.isEmpty() ? 0 : KnownUsers.firstIndex(view, user);
    return Segments.ends(view, Math.max(first, fromIndex), Math.min(upToIndex, state.watermark()));
  }

  List<Long> entriesOf(Segment segment, String user, long fromIndex, long upToIndex) {
    try (InputStream in = open(ArchiveObject.users(segment))) {
      List<Long> entries = SegmentReader.entriesOf(in, user);
      entries.removeIf(index -> index < fromIndex || index > upToIndex);
      return entries;
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private boolean rows(Segment segment, Table table, SegmentReader.RowVisitor visitor) {
    try (InputStream in = open(ArchiveObject.events(segment))) {
      return SegmentReader.rows(in, table, visitor);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private InputStream open(ArchiveObject object) throws IOException {
    heartbeat.run();
    try {
      return cache.open(state, object, heartbeat);
    } catch (ArchiveException fault) {
      fault.rethrowUnless(ArchiveException.Kind.LOST);
      throw gapAround(object.lastIndex(), fault);
    }
  }

  private ArchiveException gapAround(long end, ArchiveException fault) {
    ArchiveHoldings holdings = state.holdings();
    LogRanges.Range gap =
        holdings.missing().plus(holdings.declaredLost()).ranges().stream()
            .filter(range -> range.first() <= end && end <= range.last())
            .findFirst()
            .orElseGet(() -> Segments.endingAt(view, end).range());
    String message =
        fault.getMessage()
            + ". Log index "
            + gap
            + (holdings.declaredLost().contains(end) ? " is declared lost" : " cannot be read")
            + "; `dumplog --from "
            + (gap.last() + 1)
            + "` begins after it";
    return new ArchiveException(fault.kind(), message, fault, gap.last());
  }

  private static ArchiveException unreadable(IOException e) {
    return new ArchiveException(
        ArchiveException.Kind.UNREACHABLE,
        "this node cannot keep a copy of an archive object: " + ArchiveStores.reason(e),
        e);
  }

  private Segment.Content content(long end) {
    return Segments.endingAt(view, end).content();
  }

  private long local(long fromIndex) {
    return Math.max(fromIndex, firstLocalIndex());
  }
}
