package io.rialto.node.ingress.batch;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.rialto.node.sequencer.Responder;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.CallBatch;
import java.util.ArrayList;
import java.util.List;

/** Gathers a batch's results into few messages, and closes it after the last. Thread-safe. */
final class BatchResults implements Responder.Outbox {

  /** Gathered replies do not count as unsent bytes yet, so no more than this wait for a flush. */
  private static final int GATHERED_BYTES_MAX = 16 * 1024;

  private final ServerCall<CallBatch, BatchedResult> out;
  private final boolean acceptsMore;

  // Guarded by this.
  private final List<BatchedResult> gathered = new ArrayList<>();
  private int gatheredBytes;
  private int unsent;

  BatchResults(ServerCall<CallBatch, BatchedResult> out, CallBatch batch) {
    this.out = out;
    acceptsMore = batch.getAcceptsMore();
    unsent = batch.getCallsCount();
  }

  synchronized void send(BatchedResult result) {
    add(result);
    flush();
  }

  /** A {@link #flush} must follow. */
  synchronized void add(BatchedResult result) {
    gathered.add(result);
    gatheredBytes += result.getReply().size();
    if (!acceptsMore || gatheredBytes >= GATHERED_BYTES_MAX) {
      flush();
    }
  }

  @Override
  public synchronized void flush() {
    if (gathered.isEmpty()) {
      return;
    }
    BatchedResult message =
        gathered.get(0).toBuilder().addAllMore(gathered.subList(1, gathered.size())).build();
    unsent -= gathered.size();
    gathered.clear();
    gatheredBytes = 0;
    out.sendMessage(message);
    if (unsent == 0) {
      out.close(Status.OK, new Metadata());
    }
  }
}
