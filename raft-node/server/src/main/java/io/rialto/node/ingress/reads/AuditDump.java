package io.rialto.node.ingress.reads;

import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.application.ApplicationAdapter.NamedDump;
import io.rialto.node.application.AuditXml;
import io.rialto.node.archive.Archive;
import io.rialto.node.archive.ArchiveException;
import io.rialto.node.archive.AuditHistory;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.chassis.KnownUsers;
import io.rialto.node.machine.chassis.Tier;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.shape.DurationText;
import io.rialto.proto.trading.DumpLogChunk;
import io.rialto.proto.trading.DumpLogRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Streams the audit log out of one view as XML, in chunks, no faster than it is read. Used once, by
 * one thread.
 */
public final class AuditDump {
  private static final long HEARTBEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
  private static final int SKIP_ENTRIES = 250;

  private final StateView view;
  private final Archive archive;
  private final AuditHistory history;
  private final ApplicationAdapter adapter;
  private final DumpLogRequest request;
  private final Optional<NamedDump> named;
  private final long upToIndex;
  private final Readiness readiness;
  private final ServerCallStreamObserver<DumpLogChunk> out;
  private final StringBuilder text = new StringBuilder(ReadLimits.DUMP_CHUNK_BYTES);
  private final AuditXml xml = new AuditXml(text);
  private boolean stopped;
  private long heartbeatNanos = System.nanoTime();

  public AuditDump(
      StateView view,
      Archive archive,
      ApplicationAdapter adapter,
      DumpLogRequest request,
      Readiness readiness,
      ServerCallStreamObserver<DumpLogChunk> out) {
    this.view = view;
    this.archive = archive;
    this.history = archive.history(view, this::heartbeat);
    this.adapter = adapter;
    this.request = request;
    this.named = adapter.namedDump(view, request);
    this.upToIndex =
        request.getUpToLogIndex() == 0 ? view.applied().index() : request.getUpToLogIndex();
    this.readiness = readiness;
    this.out = out;
  }

  /**
   * Blocks until the call has ended, or throws for its caller to end it.
   *
   * @param tier that of the caller
   */
  public void run(Tier tier) {
    // An index beyond 2^63 reads as negative.
    long asked = request.getFromLogIndex() < 0 ? upToIndex + 1 : request.getFromLogIndex();
    long fromIndex = asked;
    try {
      long limitedBefore = limitedBefore(tier, asked);
      fromIndex = Math.max(asked, limitedBefore);
      dump(fromIndex, limitedBefore);
    } catch (ArchiveException fault) {
      throw archive.restoreIfCold(fault, view, request.getUser(), fromIndex, upToIndex);
    }
  }

  /** The log index before which the tier hides events of this range; 0 if it hides none. */
  private long limitedBefore(Tier tier, long fromIndex) {
    if (tier.historyMillis() == 0) {
      return 0;
    }
    AppliedMark now = view.applied();
    long start =
        history.startOf(now.logTimeMillis() - tier.historyMillis(), fromIndex, now.index());
    long first = Math.max(fromIndex, KnownUsers.firstIndex(view, request.getUser()));
    boolean hidesOnlyDeleted = history.deletedUpTo() > 0 && start == history.firstLocalIndex();
    if (first >= start || first > upToIndex || hidesOnlyDeleted) {
      return 0;
    }
    if (!request.getAcceptsLimitedHistory()) {
      Reads.require(
          Refusal.denied(
              "your tier shows the last "
                  + DurationText.of(Duration.ofMillis(tier.historyMillis()))
                  + " of history, and older history exists: ask for limited history"
                  + " (dumplog --limited-history)"));
    }
    return start;
  }

  private void dump(long fromIndex, long limitedBefore) {
    String user = request.getUser();
    long count =
        Math.min(
            Integer.toUnsignedLong(request.getLatestEntries()), ReadLimits.DUMP_PAGE_ENTRIES_MAX);
    boolean isPage = !user.isEmpty() && count > 0;
    long end = isPage && request.getWithoutQuotes() ? endBeforeQuotes(fromIndex) : upToIndex;
    long page = isPage ? history.pageStart(user, fromIndex, end, (int) count) : 0;
    boolean isPartial =
        request.getAcceptsDeletedHistory()
            && page <= history.firstLocalIndex()
            && history.lacksDeleted(user, fromIndex, end);
    long first = isPartial ? history.firstLocalIndex() : Math.max(fromIndex, page);
    history.requireRetained(user, first, end);
    DumpLogChunk.Builder header = DumpLogChunk.newBuilder();
    named.map(NamedDump::names).ifPresent(header::setFieldNames);
    out.onNext(
        header
            .setDeletedUpToLogIndex(isPartial ? history.deletedUpTo() : 0)
            .setUpToLogIndex(upToIndex)
            .setFromLogIndex(isPartial ? 0 : page)
            .setLimitedBeforeLogIndex(limitedBefore)
            .build());
    text.append(AuditXml.HEAD);
    if (isPartial) {
      text.append("  <!-- Incomplete: ").append(history.deletion()).append(". -->\n");
    }
    history.blocks(user, first, end, this::write);
    text.append(AuditXml.FOOT);
    if (!stopped) {
      stopped = !send();
    }
    if (stopped) {
      out.onError(Readiness.stalled().asException());
    } else {
      out.onCompleted();
    }
  }

  /**
   * The user's latest entry that shows something, or the oldest that was examined. Before storage
   * format 8, every quote for an open order is an entry of a trader's, and no index tells it from
   * the others. The archive is not searched.
   */
  private long endBeforeQuotes(long fromIndex) {
    long first = Math.max(fromIndex, history.firstLocalIndex());
    long end = upToIndex + 1;
    for (int skipped = 0;
        skipped < ReadLimits.DUMP_SKIPPED_ENTRIES_MAX && end > first;
        skipped += SKIP_ENTRIES) {
      Deque<Long> entries =
          AuditReader.latestEntriesOf(view, request.getUser(), first, end - 1, SKIP_ENTRIES);
      if (entries.isEmpty()) {
        break;
      }
      while (!entries.isEmpty()) {
        end = entries.removeLast();
        if (showsSomething(end)) {
          return end;
        }
      }
      heartbeat();
    }
    return Math.min(end, upToIndex);
  }

  private boolean showsSomething(long index) {
    StringBuilder shown = new StringBuilder();
    adapter.dump(AuditReader.at(view, index), request, new AuditXml(shown));
    return !shown.isEmpty();
  }

  /** Clients give up on a silent node. */
  private void heartbeat() {
    if (!readiness.await()) {
      throw new CompletionException(Readiness.stalled().asException());
    }
    if (System.nanoTime() - heartbeatNanos > HEARTBEAT_NANOS) {
      heartbeatNanos = System.nanoTime();
      out.onNext(DumpLogChunk.getDefaultInstance());
    }
  }

  /** Writes an entry's events; false if the dump is to end here. */
  private boolean write(AuditBlock block) {
    if (named.isPresent()) {
      named.get().writer().accept(block, xml);
    } else {
      adapter.dump(block, request, xml);
    }
    if (text.length() >= ReadLimits.DUMP_CHUNK_BYTES) {
      stopped = !send();
    }
    return !stopped;
  }

  private boolean send() {
    // Everything in the document is ASCII, so characters are bytes.
    ByteString bytes = ByteString.copyFrom(text.toString(), StandardCharsets.US_ASCII);
    text.setLength(0);
    for (int from = 0; from < bytes.size(); from += ReadLimits.DUMP_CHUNK_BYTES) {
      if (!readiness.await()) {
        return false;
      }
      int to = Math.min(bytes.size(), from + ReadLimits.DUMP_CHUNK_BYTES);
      out.onNext(DumpLogChunk.newBuilder().setXml(bytes.substring(from, to)).build());
    }
    return true;
  }
}
