package io.rialto.node.ingress.reads;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.Context;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads queue while all threads are held. Then one thread is let go, so their order shows. */
class ReadThreadsTest {
  private static final CompletableFuture<Void> READY = CompletableFuture.completedFuture(null);

  enum Pool {
    POINTS,
    SCANS,
    QUERIES
  }

  private final ReadThreads threads = new ReadThreads();
  private final QueryThreads queries = new QueryThreads(() -> 0);
  private final Semaphore held = new Semaphore(0);
  private final List<String> ran = new CopyOnWriteArrayList<>();
  private final List<CompletableFuture<Void>> reads = new ArrayList<>();

  @AfterEach
  void stop() {
    held.release(ReadLimits.SCANS_MAX + ReadLimits.READ_THREADS);
    threads.close();
    queries.close();
  }

  @ParameterizedTest
  @EnumSource
  void callersTakeTurnsAndKeepTheirOwnOrder(Pool pool) {
    holdThreads(pool);
    queue(pool, Context.ROOT, "a1", "a2", "a3", "a4", "b1", "b2", "c1");

    assertThat(runOnOneThread()).containsOnly(ResultCode.OK);
    assertThat(ran).containsExactly("a1", "b1", "c1", "a2", "b2", "a3", "a4");
  }

  @ParameterizedTest
  @EnumSource(names = {"POINTS", "SCANS"})
  void readsOfACallerWhoHasLeftAreRefusedAndUseNoTurn(Pool pool) {
    holdThreads(pool);
    try (Context.CancellableContext abandoned = Context.ROOT.withCancellation()) {
      queue(pool, abandoned, "a1", "a2");
    }
    queue(pool, Context.ROOT, "b1", "b2", "a3");

    assertThat(runOnOneThread())
        .startsWith(ResultCode.UNAVAILABLE, ResultCode.UNAVAILABLE, ResultCode.OK);
    assertThat(ran).containsExactly("a3", "b1", "b2");
  }

  @ParameterizedTest
  @EnumSource(names = {"POINTS", "SCANS"})
  void aFullQueueRefusesAReadAndForgetsIt(Pool pool) {
    int waitingMax =
        pool == Pool.SCANS ? ReadLimits.SCANS_WAITING_MAX : IngressLimits.READS_WAITING_MAX;
    holdThreads(pool);
    for (int i = 0; i < waitingMax; i++) {
      queue(pool, Context.ROOT, "a" + i);
    }
    queue(pool, Context.ROOT, "b1");

    assertThat(runOnOneThread()).containsOnlyOnce(ResultCode.OVERLOADED);
    queue(pool, Context.ROOT, "b2");
    assertThat(codeOf(reads.get(waitingMax + 1))).isEqualTo(ResultCode.OK);
    assertThat(ran).hasSize(waitingMax + 1).doesNotContain("b1").endsWith("b2");
  }

  private void holdThreads(Pool pool) {
    int count = pool == Pool.SCANS ? ReadLimits.SCANS_MAX : ReadLimits.READ_THREADS;
    CountDownLatch begun = new CountDownLatch(count);
    for (int i = 0; i < count; i++) {
      var unused =
          submit(
              pool,
              new ReadCaller("holder", Context.ROOT),
              () -> {
                begun.countDown();
                held.acquireUninterruptibly();
              });
    }
    assertThat(Uninterruptibles.awaitUninterruptibly(begun, PATIENCE)).isTrue();
  }

  /** A label's first letter is its caller's name. */
  private void queue(Pool pool, Context call, String... labels) {
    for (String label : labels) {
      reads.add(submit(pool, new ReadCaller(label.substring(0, 1), call), () -> ran.add(label)));
    }
  }

  private CompletableFuture<Void> submit(Pool pool, ReadCaller caller, Runnable read) {
    return switch (pool) {
      case POINTS -> threads.point(caller, READY, read);
      case SCANS -> threads.scan(caller, read);
      case QUERIES ->
          queries.run(
              caller,
              MachineCall.getDefaultInstance(),
              ReadLimits.QUERY_MILLIS_MAX,
              () -> {
                read.run();
                return null;
              },
              () -> null);
    };
  }

  private List<ResultCode> runOnOneThread() {
    held.release();
    return reads.stream().map(ReadThreadsTest::codeOf).toList();
  }

  private static ResultCode codeOf(CompletableFuture<Void> read) {
    return read.handle(
            (done, failure) -> failure == null ? ResultCode.OK : Failures.refusal(failure).code())
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }
}
