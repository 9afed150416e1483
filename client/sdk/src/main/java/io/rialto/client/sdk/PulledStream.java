package io.rialto.client.sdk;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A call with many replies, read by a thread that blocks. A few replies are fetched ahead of the
 * reader, never more.
 */
final class PulledStream<R> extends ClientCall.Listener<R> implements AutoCloseable {

  static final String SILENCE = "nothing came for ";

  private static final int AHEAD = 4;

  private static final Status CLOSED = Status.CANCELLED.withDescription("the client is closed");

  /** A reply, or the end. */
  private record Arrival<R>(R reply, Status end) {}

  private final BlockingQueue<Arrival<R>> arrivals = new LinkedBlockingQueue<>();
  private final Wires wires;
  private final String endpoint;
  private final Runnable abandonment = this::wakeReader;

  /** Loop thread only; null if the client was closed before it began. */
  private ClientCall<?, R> call;

  /** When the reader last had to wait for a reply, or took the first. */
  private long caughtUpNanos;

  private boolean hasTaken;

  /** Loop thread only. */
  private boolean hasReply;

  private PulledStream(Wires wires, String endpoint) {
    this.endpoint = endpoint;
    this.wires = wires;
  }

  /**
   * @throws RejectedException if the request is too large to be sent
   */
  static <Q, R> PulledStream<R> start(
      Wires wires, String endpoint, MethodDescriptor<Q, R> method, Q request)
      throws RejectedException {
    Optional<String> fault = Wires.sizeFault(request);
    if (fault.isPresent()) {
      throw new RejectedException(fault.get(), null);
    }
    PulledStream<R> stream = new PulledStream<>(wires, endpoint);
    stream.whileOpen(() -> stream.begin(method, request));
    return stream;
  }

  private <Q> void begin(MethodDescriptor<Q, R> method, Q request) {
    wires.whenClosed(abandonment);
    ClientCall<Q, R> started = wires.channelTo(endpoint).newCall(method, CallOptions.DEFAULT);
    call = started;
    started.start(this, new Metadata());
    started.request(AHEAD);
    started.sendMessage(request);
    started.halfClose();
  }

  /**
   * The call is only touched on the loop: there it cannot race with the client's close, and does
   * not inherit the deadline or cancellation of the reader's gRPC context.
   */
  private void whileOpen(Runnable step) {
    wires.loop().execute(() -> (wires.isClosed() ? abandonment : step).run());
  }

  private void wakeReader() {
    arrivals.add(new Arrival<>(null, CLOSED));
  }

  /** For how long replies have been waiting for the reader without a break; 0 if none is. */
  long millisBehind() {
    Arrival<R> first = arrivals.peek();
    return first == null || first.reply() == null
        ? 0
        : (wires.now() - caughtUpNanos) / Wires.NANOS_PER_MILLI;
  }

  /**
   * The next reply; null at the end.
   *
   * @throws StatusException if the call failed, or nothing came within the time
   */
  R next(long timeoutMillis) throws StatusException, InterruptedIOException {
    boolean isCaughtUp = !hasTaken || arrivals.isEmpty();
    Arrival<R> arrival;
    try {
      arrival = poll(timeoutMillis);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for a node");
    }
    if (wires.isClosed()) {
      throw CLOSED.asException();
    }
    if (arrival == null) {
      throw Status.DEADLINE_EXCEEDED.withDescription(SILENCE + timeoutMillis + " ms").asException();
    }
    if (arrival.end() == null) {
      hasTaken = true;
      caughtUpNanos = isCaughtUp ? wires.now() : caughtUpNanos;
      whileOpen(() -> call.request(1));
      return arrival.reply();
    }
    if (!arrival.end().isOk()) {
      throw arrival.end().asException();
    }
    return null;
  }

  /** Until its first reply another node can serve the call, so a silent one is probed. */
  private Arrival<R> poll(long millis) throws InterruptedException {
    long left = millis;
    for (; !hasTaken && left > wires.pace().silence(); left -= wires.pace().silence()) {
      Arrival<R> arrival = wires.scheduler().poll(arrivals, wires.pace().silence());
      if (arrival != null) {
        return arrival;
      }
      whileOpen(() -> SilenceWatch.probe(wires, endpoint, this::probed));
    }
    return wires.scheduler().poll(arrivals, left);
  }

  private void probed(boolean isAlive) {
    if (!isAlive && !hasReply) {
      call.cancel(SILENCE + "too long", null);
    }
  }

  @Override
  public void onMessage(R message) {
    hasReply = true;
    arrivals.add(new Arrival<>(message, null));
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    arrivals.add(new Arrival<>(null, status));
  }

  @Override
  public void close() {
    whileOpen(
        () -> {
          wires.forget(abandonment);
          call.cancel("the reader is done", null);
        });
  }
}
