package io.rialto.node.ingress.reads;

import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.rialto.node.ingress.adapter.MachineAdapter;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.ops.Limits;
import io.rialto.node.raft.StateView;
import io.rialto.proto.trading.DumpLogChunk;
import io.rialto.proto.trading.DumpLogRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Streams the audit log out of one view as XML, in chunks, no faster than it is read. Used once, by
 * one thread.
 */
public final class AuditDump {
  private final StateView view;
  private final MachineAdapter adapter;
  private final DumpLogRequest request;
  private final long upToIndex;
  private final Readiness readiness;
  private final ServerCallStreamObserver<DumpLogChunk> out;
  private final StringBuilder text = new StringBuilder(Limits.DUMP_CHUNK_BYTES);
  private final AuditXml xml = new AuditXml(text);
  private boolean stopped;

  public AuditDump(
      StateView view,
      MachineAdapter adapter,
      DumpLogRequest request,
      Readiness readiness,
      ServerCallStreamObserver<DumpLogChunk> out) {
    this.view = view;
    this.adapter = adapter;
    this.request = request;
    this.upToIndex =
        request.getUpToLogIndex() == 0 ? view.applied().index() : request.getUpToLogIndex();
    this.readiness = readiness;
    this.out = out;
  }

  public void run() {
    String user = request.getUser();
    // An index beyond 2^63 reads as negative.
    long asked = request.getFromLogIndex() < 0 ? upToIndex + 1 : request.getFromLogIndex();
    long page = user.isEmpty() || request.getLatestEntries() == 0 ? 0 : pageStart(asked);
    long fromIndex = Math.max(asked, page);
    out.onNext(DumpLogChunk.newBuilder().setUpToLogIndex(upToIndex).setFromLogIndex(page).build());
    text.append(AuditXml.HEAD);
    if (user.isEmpty()) {
      AuditReader.everyone(view, fromIndex, upToIndex, this::write);
    } else {
      AuditReader.ofUser(view, user, fromIndex, upToIndex, this::write);
    }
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

  /** Where the user's latest entries begin; 0 if there are no older ones. */
  private long pageStart(long fromIndex) {
    long count =
        Math.min(Integer.toUnsignedLong(request.getLatestEntries()), Limits.DUMP_PAGE_ENTRIES_MAX);
    Deque<Long> latest = new ArrayDeque<>();
    AuditReader.entriesOf(
        view,
        request.getUser(),
        fromIndex,
        upToIndex,
        index -> {
          if (latest.size() > count) {
            latest.removeFirst();
          }
          return latest.add(index);
        });
    return latest.size() > count ? latest.getFirst() + 1 : 0;
  }

  /** Writes an entry's events; false if the dump is to end here. */
  private boolean write(AuditBlock block) {
    adapter.dump(block, request, xml);
    if (text.length() >= Limits.DUMP_CHUNK_BYTES) {
      stopped = !send();
    }
    return !stopped;
  }

  private boolean send() {
    if (!readiness.await()) {
      return false;
    }
    // Everything in the document is ASCII, so characters are bytes.
    ByteString bytes = ByteString.copyFrom(text.toString(), StandardCharsets.US_ASCII);
    text.setLength(0);
    for (int from = 0; from < bytes.size(); from += Limits.DUMP_CHUNK_BYTES) {
      int to = Math.min(bytes.size(), from + Limits.DUMP_CHUNK_BYTES);
      out.onNext(DumpLogChunk.newBuilder().setXml(bytes.substring(from, to)).build());
    }
    return true;
  }
}
