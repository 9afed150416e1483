package io.rialto.node.ingress.reads;

import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.rialto.node.ingress.adapter.MachineAdapter;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.ops.Limits;
import io.rialto.node.raft.StateView;
import io.rialto.proto.trading.DumpLogChunk;
import java.nio.charset.StandardCharsets;

/**
 * Streams the audit log out of one view as XML, in chunks, no faster than it is read. Used once, by
 * one thread.
 */
public final class AuditDump {
  private final StateView view;
  private final MachineAdapter adapter;
  private final String user;
  private final long fromIndex;
  private final long upToIndex;
  private final Readiness readiness;
  private final ServerCallStreamObserver<DumpLogChunk> out;
  private final StringBuilder text = new StringBuilder(Limits.DUMP_CHUNK_BYTES);
  private final AuditXml xml = new AuditXml(text);
  private boolean stopped;

  /**
   * @param user empty for everyone's log
   * @param fromIndex the first entry whose events belong to the dump; 0 for all
   * @param upToIndex the last entry whose events belong to the dump
   */
  public AuditDump(
      StateView view,
      MachineAdapter adapter,
      String user,
      long fromIndex,
      long upToIndex,
      Readiness readiness,
      ServerCallStreamObserver<DumpLogChunk> out) {
    this.view = view;
    this.adapter = adapter;
    this.user = user;
    this.fromIndex = fromIndex;
    this.upToIndex = upToIndex;
    this.readiness = readiness;
    this.out = out;
  }

  public void run() {
    out.onNext(DumpLogChunk.newBuilder().setUpToLogIndex(upToIndex).build());
    text.append(AuditXml.HEAD);
    if (user.isEmpty() || fromIndex > 0) {
      AuditReader.everyone(view, fromIndex, upToIndex, this::write);
    } else {
      AuditReader.ofUser(view, user, upToIndex, this::write);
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

  /** Writes an entry's events; false if the dump is to end here. */
  private boolean write(AuditBlock block) {
    adapter.dump(block, user, xml);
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
