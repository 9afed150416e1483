package io.rialto.client.sdk;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.DumpLogChunk;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummariesRequest;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchRequest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The reads of any length. They block their caller and go on at another node where that gives the
 * same answer: a dump is the same on every node, byte for byte, so it continues where it broke off;
 * summaries start over only as long as none was handed on.
 */
final class StreamedReads {

  private final Wires wires;
  private final long patienceNanos;

  /**
   * @param patienceNanos how long the first reply, and each one after it, is tried for
   */
  StreamedReads(Wires wires, long patienceNanos) {
    this.wires = wires;
    this.patienceNanos = patienceNanos;
  }

  /** One way to read, resumed by {@link #read} after a failure. */
  private interface Attempt {

    /**
     * Reads from the node to the end.
     *
     * @param firstMillis how long to wait for the first reply
     */
    void from(String endpoint, long firstMillis) throws StatusException, IOException;

    /** Whether it may go on at another node after what was handed on. */
    boolean mayResume();

    /** How much was handed on: time starts anew when it grows. */
    long progress();

    /** When the time for the next reply began; asked after a failure that followed progress. */
    long waitingSinceNanos();
  }

  long summaries(Consistency consistency, SeenLog seenLog, Consumer<SummaryReply> visitor)
      throws IOException {
    SummariesAttempt attempt = new SummariesAttempt(consistency, seenLog, visitor);
    read(attempt);
    return attempt.logIndex;
  }

  long dumpLog(DumpLogRequest request, Consumer<DumpLogChunk> header, OutputStream out)
      throws IOException {
    DumpAttempt attempt = new DumpAttempt(request, header, out);
    read(attempt);
    return attempt.request.getUpToLogIndex();
  }

  /** Hands on what changes, until the client is closed or the watch fails. */
  void watch(WatchRequest from, Consumer<WatchReply> visitor) throws IOException {
    try {
      read(new WatchAttempt(from, visitor));
    } catch (IOException failure) {
      if (!wires.isClosed()) {
        throw failure;
      }
    }
  }

  /** All replies to a call, read to the end before any is handed on. */
  <Q, R> List<R> all(MethodDescriptor<Q, R> method, Q request) throws IOException {
    WholeAttempt<Q, R> attempt = new WholeAttempt<>(method, request);
    read(attempt);
    return attempt.replies;
  }

  private void read(Attempt attempt) throws IOException {
    long deadlineNanos = wires.now() + patienceNanos;
    long progress = 0;
    FailedAttempts attempts = new FailedAttempts(wires);
    for (int failures = 1; ; failures++) {
      String endpoint = onLoop(wires.ring()::forRead);
      long begunNanos = wires.now();
      try {
        attempt.from(endpoint, Math.min(silenceMillisMax(), millisUntil(deadlineNanos)));
        return;
      } catch (StatusException failed) {
        if (attempt.progress() > progress) {
          progress = attempt.progress();
          attempts = new FailedAttempts(wires);
          deadlineNanos = attempt.waitingSinceNanos() + patienceNanos;
        }
        String trouble = attempts.add(endpoint, failed.getStatus());
        boolean isRejected = isRejected(failed.getStatus(), begunNanos);
        if (isRejected) {
          throw new RejectedException(failed.getStatus().getDescription(), failed);
        }
        boolean isLoginRenewed = failed.getStatus().getCode() == Status.Code.UNAUTHENTICATED;
        boolean again =
            (isLoginRenewed || Wires.isPassing(failed.getStatus()))
                && attempt.mayResume()
                && !attempts.areFinal()
                && !wires.isClosed()
                && !wires.hasCallerLeft();
        if (!again || millisUntil(deadlineNanos) == 0) {
          throw new IOException(trouble, failed);
        }
        if (!isLoginRenewed) {
          wires.loop().execute(() -> wires.ring().failed(endpoint));
        }
        pauseFor(Math.min(wires.pace().backoff(failures), millisUntil(deadlineNanos)));
      }
    }
  }

  /** Whether the request is invalid, or the caller may not read this, also with another log-in. */
  private boolean isRejected(Status status, long begunNanos) {
    return switch (status.getCode()) {
      case PERMISSION_DENIED, INVALID_ARGUMENT -> true;
      case UNAUTHENTICATED -> !onLoop(() -> wires.identity().renew(begunNanos));
      default -> false;
    };
  }

  /** How long a stream that has begun may be silent. */
  private long silenceMillis() {
    return Math.min(silenceMillisMax(), patienceNanos / Wires.NANOS_PER_MILLI);
  }

  /** A relay's deadline is short, and one silent node must not use all of it. */
  private long silenceMillisMax() {
    return wires.isRelay() ? wires.pace().attempt() : wires.pace().silenceMax();
  }

  private long millisUntil(long nanos) {
    return Math.max(0, (nanos - wires.now()) / Wires.NANOS_PER_MILLI);
  }

  private <T> T onLoop(Supplier<T> question) {
    return CompletableFuture.supplyAsync(question, wires.loop()).join();
  }

  private void pauseFor(long millis) throws IOException {
    try {
      wires.scheduler().sleep(millis);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted between two attempts");
    }
  }

  private final class SummariesAttempt implements Attempt {

    private final Consistency consistency;
    private final SeenLog seenLog;
    private final Consumer<SummaryReply> visitor;
    private long handedOn;
    private long handedOnNanos;
    private long logIndex;

    SummariesAttempt(Consistency consistency, SeenLog seenLog, Consumer<SummaryReply> visitor) {
      this.consistency = consistency;
      this.seenLog = seenLog;
      this.visitor = visitor;
    }

    @Override
    public void from(String endpoint, long firstMillis) throws StatusException, IOException {
      SeenLog.Question question = seenLog.question(consistency);
      SummariesRequest request =
          SummariesRequest.newBuilder()
              .setConsistency(question.consistency())
              .setMinLogIndex(question.minLogIndex())
              .build();
      try (PulledStream<SummaryReply> replies =
          PulledStream.start(wires, endpoint, TradingGrpc.getSummariesMethod(), request)) {
        for (SummaryReply reply = replies.next(firstMillis);
            reply != null;
            reply = replies.next(silenceMillis())) {
          seenLog.answered(question, reply);
          accept(reply);
        }
      }
    }

    private void accept(SummaryReply reply) throws StatusException, IOException {
      String refusal = reply.getCode() + ": " + reply.getMessage();
      switch (CommandResult.Kind.of(reply.getCodeValue())) {
        case DONE -> {
          logIndex = reply.getLogIndex();
          if (reply.hasSummary()) {
            handedOn++;
            visitor.accept(reply);
            handedOnNanos = wires.now();
          }
        }
        case REJECTED ->
            throw (reply.getCode() == ResultCode.NOT_LOGGED_IN
                    ? Status.UNAUTHENTICATED
                    : Status.PERMISSION_DENIED)
                .withDescription(refusal)
                .asException();
        case RETRY, UNKNOWN -> throw Status.UNAVAILABLE.withDescription(refusal).asException();
      }
    }

    @Override
    public boolean mayResume() {
      return handedOn == 0;
    }

    @Override
    public long progress() {
      return handedOn;
    }

    @Override
    public long waitingSinceNanos() {
      return handedOnNanos;
    }
  }

  private final class DumpAttempt implements Attempt {

    private final Consumer<DumpLogChunk> header;
    private final OutputStream out;
    private DumpLogRequest request;
    private DumpLogChunk first;
    private long written;
    private long writtenNanos;

    DumpAttempt(DumpLogRequest request, Consumer<DumpLogChunk> header, OutputStream out) {
      this.request = request;
      this.header = header;
      this.out = out;
    }

    @Override
    public void from(String endpoint, long firstMillis) throws StatusException, IOException {
      long position = 0;
      boolean hasBegun = false;
      try (PulledStream<DumpLogChunk> chunks =
          PulledStream.start(wires, endpoint, TradingGrpc.getDumpLogMethod(), request)) {
        for (DumpLogChunk chunk = chunks.next(firstMillis);
            chunk != null;
            chunk = chunks.next(silenceMillis())) {
          if (!hasBegun && chunk.getUpToLogIndex() != 0) {
            hasBegun = true;
            begin(chunk);
          }
          position = append(chunk, position);
        }
      }
      if (position < written) {
        throw new IOException(
            endpoint
                + " sent a shorter dump up to "
                + request.getUpToLogIndex()
                + " than another node");
      }
    }

    /** Two dumps can be joined only if they cover the same range. */
    private void begin(DumpLogChunk chunk) throws IOException {
      if (written == 0) {
        first = chunk;
        request = request.toBuilder().setUpToLogIndex(chunk.getUpToLogIndex()).build();
        header.accept(chunk);
      } else if (!chunk.equals(first)) {
        throw new IOException("the dump was interrupted, and begins elsewhere now: ask again");
      }
    }

    /**
     * Writes what is new of a chunk that begins at a position of the dump; returns where it ends.
     */
    private long append(DumpLogChunk chunk, long position) throws IOException {
      long end = position + chunk.getXml().size();
      if (end > written) {
        chunk.getXml().substring((int) (written - position)).writeTo(out);
        written = end;
        writtenNanos = wires.now();
      }
      return end;
    }

    @Override
    public boolean mayResume() {
      return true;
    }

    @Override
    public long progress() {
      return written;
    }

    @Override
    public long waitingSinceNanos() {
      return writtenNanos;
    }
  }

  private final class WatchAttempt implements Attempt {

    private final Consumer<WatchReply> visitor;
    private WatchRequest request;
    private long handedOn;

    WatchAttempt(WatchRequest from, Consumer<WatchReply> visitor) {
      this.request = from;
      this.visitor = visitor;
    }

    @Override
    public void from(String endpoint, long firstMillis) throws StatusException, IOException {
      followUntilBehind(endpoint, firstMillis);
      while (true) {
        followUntilBehind(endpoint, wires.pace().silence() + wires.pace().probe());
      }
    }

    /**
     * A node cannot see that its replies pile up in gRPC's buffers, which hold minutes of them. So
     * a reader that is behind drops them, and the next call gets all their changes in one reply.
     */
    private void followUntilBehind(String endpoint, long firstMillis)
        throws StatusException, IOException {
      try (PulledStream<WatchReply> replies =
          PulledStream.start(wires, endpoint, TradingGrpc.getWatchMethod(), request)) {
        for (WatchReply reply = replies.next(firstMillis);
            reply != null;
            reply = replies.next(wires.pace().silence() + wires.pace().probe())) {
          accept(reply);
          if (!reply.getGoesOn() && replies.millisBehind() > ClientLimits.WATCH_LAG_MILLIS_MAX) {
            return;
          }
        }
      }
      throw Status.UNAVAILABLE.withDescription("it ended the watch").asException();
    }

    private void accept(WatchReply reply) {
      visitor.accept(reply);
      handedOn++;
      if (!reply.getGoesOn()) {
        request =
            request.toBuilder()
                .setAfterLogIndex(reply.getLogIndex())
                .setClusterLife(reply.getClusterLife())
                .build();
      }
    }

    @Override
    public boolean mayResume() {
      return true;
    }

    @Override
    public long progress() {
      return handedOn;
    }

    /** A watch is silent between replies by nature: its time begins when it is found broken. */
    @Override
    public long waitingSinceNanos() {
      return wires.now();
    }
  }

  private final class WholeAttempt<Q, R> implements Attempt {

    private final MethodDescriptor<Q, R> method;
    private final Q request;
    private List<R> replies = List.of();

    WholeAttempt(MethodDescriptor<Q, R> method, Q request) {
      this.method = method;
      this.request = request;
    }

    @Override
    public void from(String endpoint, long firstMillis) throws StatusException, IOException {
      List<R> read = new ArrayList<>();
      try (PulledStream<R> stream = PulledStream.start(wires, endpoint, method, request)) {
        for (R reply = stream.next(firstMillis);
            reply != null;
            reply = stream.next(silenceMillis())) {
          read.add(reply);
        }
      }
      replies = read;
    }

    @Override
    public boolean mayResume() {
      return true;
    }

    @Override
    public long progress() {
      return 0;
    }

    @Override
    public long waitingSinceNanos() {
      return wires.now();
    }
  }
}
