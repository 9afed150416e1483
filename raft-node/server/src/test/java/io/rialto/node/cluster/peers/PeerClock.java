package io.rialto.node.cluster.peers;

import static org.awaitility.Awaitility.await;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.ClockRequest;
import io.rialto.proto.cluster.PeersGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** Another node, as far as its clock goes: it can be wrong. */
public final class PeerClock extends PeersGrpc.PeersImplBase implements AutoCloseable {
  private final Server server;
  private final AtomicInteger readings = new AtomicInteger();
  private final AtomicInteger questions = new AtomicInteger();
  private volatile long errorMillis;
  private volatile boolean isSilent;
  private volatile ClockReading build = ClockReading.getDefaultInstance();
  private volatile Runnable beforeAnswer = () -> {};

  public PeerClock() {
    try {
      server =
          NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
              .addService(this)
              .build()
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public String endpoint() {
    return "127.0.0.1:" + server.getPort();
  }

  public void supports(int format) {
    build = ClockReading.newBuilder().setNewestRowForm(format).setNewestMachineVersion(1).build();
  }

  void runs(String digest) {
    build = build.toBuilder().setConfiguredDigest(digest).build();
  }

  public void beforeEachAnswer(Runnable action) {
    beforeAnswer = action;
  }

  /** How often it has answered. */
  public int readings() {
    return readings.get();
  }

  /** How often it has been asked. */
  int questions() {
    return questions.get();
  }

  void setSilent(boolean silent) {
    isSilent = silent;
  }

  void wrongBy(long millis) {
    errorMillis = millis;
  }

  @Override
  public void readClock(ClockRequest request, StreamObserver<ClockReading> replies) {
    questions.incrementAndGet();
    if (isSilent) {
      replies.onError(Status.UNAVAILABLE.asException());
      return;
    }
    beforeAnswer.run();
    replies.onNext(
        build.toBuilder().setTimeMillis(System.currentTimeMillis() + errorMillis).build());
    replies.onCompleted();
    readings.incrementAndGet();
  }

  /** Its connections close on another thread, and could answer one more call until then. */
  @Override
  public void close() {
    server.shutdownNow();
    await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1)).until(server::isTerminated);
  }
}
