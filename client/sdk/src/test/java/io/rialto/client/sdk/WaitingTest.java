package io.rialto.client.sdk;

import static io.rialto.client.sdk.Commands.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.grpc.Context;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.CommandResult.Kind;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** How long callers wait: until their deadline, whatever it is, or until they are interrupted. */
@Tag("P6")
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class WaitingTest {

  /** Only tells an answer from none: the client's own deadline is a day away. */
  private static final Duration SOON = Duration.ofSeconds(60);

  private final ScriptedLog log = new ScriptedLog();
  private ScriptedNode node;
  private RialtoClient client;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(log);
    client = connect(Duration.ofDays(1));
  }

  @AfterEach
  void stop() {
    client.abort();
    node.close();
  }

  private RialtoClient connect(Duration deadline) {
    return RialtoClient.connect(options(deadline));
  }

  private ClientOptions options(Duration deadline) {
    return ClientOptions.of(List.of(node.endpoint())).withDeadline(deadline);
  }

  /** A call on a thread of its own that can be interrupted. */
  private static final class Caller<T> {

    private final CompletableFuture<T> answer = new CompletableFuture<>();
    private final AtomicBoolean staysInterrupted = new AtomicBoolean();
    private final Thread thread;

    Caller(Callable<T> call) {
      thread =
          new Thread(
              () -> {
                try {
                  T given = call.call();
                  staysInterrupted.set(Thread.currentThread().isInterrupted());
                  answer.complete(given);
                } catch (Exception failure) {
                  staysInterrupted.set(Thread.currentThread().isInterrupted());
                  answer.completeExceptionally(failure);
                }
              });
      thread.start();
    }

    /** As those do who may not submit yet; whoever waits for a result waits without a limit. */
    boolean waitsForATime() {
      return thread.getState() == Thread.State.TIMED_WAITING;
    }

    CompletableFuture<T> interrupted() {
      thread.interrupt();
      return answer;
    }
  }

  @Test
  void anInterruptedCallerIsToldAtOnceThatTheOutcomeIsUnknownAndCanResolveIt() {
    node.script = command -> ScriptedNode.APPLY_SILENTLY;
    Caller<CommandResult> caller = new Caller<>(() -> client.execute(add("alice", 1)));
    await().until(() -> !log.applied().isEmpty());

    assertThat(caller.interrupted()).succeedsWithin(SOON);
    CommandResult result = caller.answer.join();
    assertThat(result.kind()).isEqualTo(Kind.UNKNOWN);
    assertThat(result.reply().getMessage()).contains("interrupted");
    assertThat(caller.staysInterrupted).isTrue();
    assertThat(client.resolve(result.session(), result.sequence()).join().kind())
        .isEqualTo(Kind.DONE);
  }

  @Test
  void anInterruptedCallerWhoseCommandWasNeverSentIsToldThatNothingHappened() {
    CountDownLatch asked = new CountDownLatch(1);
    node.refusal =
        () -> {
          asked.countDown();
          return ScriptedLog.refusal(ResultCode.UNAVAILABLE);
        };
    Caller<CommandResult> caller = new Caller<>(() -> client.execute(add("alice", 1)));
    await().until(() -> asked.getCount() == 0);

    assertThat(caller.interrupted()).succeedsWithin(SOON);
    assertThat(caller.answer.join().kind()).isEqualTo(Kind.RETRY);
    assertThat(caller.staysInterrupted).isTrue();
    node.refusal = () -> null;
    assertThat(client.execute(add("alice", 2)).kind()).isEqualTo(Kind.DONE);
    assertThat(log.appliedFor("alice")).containsExactly(2L);
  }

  @Test
  void anInterruptedCallerDoesNotWaitForAContinuationThatBlocks() {
    CountDownLatch release = new CountDownLatch(1);
    CountDownLatch blocked = new CountDownLatch(1);
    // No result before the continuation is attached: it would run, and block, on this thread.
    node.script = command -> ScriptedNode.answer(ResultCode.OVERLOADED);
    CompletableFuture<Void> blocking =
        client
            .submit(add("bob", 1))
            .thenAccept(
                result -> {
                  blocked.countDown();
                  await().forever().until(() -> release.getCount() == 0);
                });
    node.script = command -> ScriptedNode.APPLY;
    await().until(() -> blocked.getCount() == 0);
    Caller<CommandResult> caller = new Caller<>(() -> client.execute(add("alice", 2)));
    await().until(() -> log.appliedFor("alice").size() == 1);

    assertThat(caller.interrupted()).succeedsWithin(SOON);
    release.countDown();
    blocking.join();
  }

  /** A call that reads until its end. */
  interface Read {
    long through(RialtoClient client) throws IOException;
  }

  static Stream<Arguments> readsThatBlock() {
    return Stream.of(
        read("summaries", client -> client.summaries(Consistency.STRICT, account -> {})),
        read("dumpLog", client -> client.dumpLog("", 0, OutputStream.nullOutputStream())));
  }

  private static Arguments read(String name, Read read) {
    return Arguments.of(name, read);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("readsThatBlock")
  void anInterruptedReaderIsToldAtOnce(String name, Read read) {
    node.silentReads = true;
    Caller<Long> caller = new Caller<>(() -> read.through(client));
    await().until(() -> node.readsUnanswered.get() > 0);
    assertThat(caller.interrupted())
        .failsWithin(SOON)
        .withThrowableThat()
        .withCauseInstanceOf(InterruptedIOException.class);
    assertThat(caller.staysInterrupted).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("readsThatBlock")
  void aReadThatNobodyAnswersEndsAtItsDeadline(String name, Read read) {
    node.silentReads = true;
    VirtualClients virtual = new VirtualClients(node);
    try (RialtoClient impatient = virtual.connect(options(Duration.ofMillis(500)))) {
      assertThatIOException().isThrownBy(() -> read.through(impatient));
      assertThat(virtual.elapsed()).hasMillis(500);
    }
  }

  /** As in a gRPC server's handler whose own call has ended. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("readsThatBlock")
  void aReadDoesNotInheritItsCallersGrpcContext(String name, Read read) throws Exception {
    try (RialtoClient own = connect(SOON);
        Context.CancellableContext ended = Context.current().withCancellation()) {
      ended.cancel(null);
      assertThat(ended.call(() -> read.through(own))).isPositive();
    }
  }

  @Test
  void aCallEndsWhenItsReserveBeginsHoweverLateTheNodeWantsItAgain() {
    node.refusal =
        () ->
            ScriptedLog.refusal(ResultCode.OVERLOADED).toBuilder()
                .setRetryAfterMillis(60_000)
                .build();
    VirtualClients virtual = new VirtualClients(node);
    try (RialtoClient impatient = virtual.connect(options(Duration.ofSeconds(3)))) {
      assertThat(impatient.request("id-1", add("alice", 1))).isCompleted();
      assertThat(virtual.elapsed()).hasMillis(2_250);
    }
  }

  @Test
  void whoeverWaitsToSubmitIsToldWhenTheClientCloses() {
    client.abort();
    client = RialtoClient.connect(options(Duration.ofDays(1)).withCommandsInFlightMax(1));
    node.script = command -> ScriptedNode.IGNORE;
    client.submit(add("alice", 1));
    List<Caller<CommandResult>> callers =
        Stream.of("bob", "carol", "dave")
            .map(user -> new Caller<>(() -> client.execute(add(user, 1))))
            .toList();
    await().until(() -> callers.stream().allMatch(Caller::waitsForATime));
    client.abort();
    for (Caller<CommandResult> caller : callers) {
      assertThat(caller.answer).succeedsWithin(SOON);
      assertThat(caller.answer.join().kind()).isEqualTo(Kind.RETRY);
    }
  }

  static Stream<Duration> veryLongDeadlines() {
    return Stream.of(
        ChronoUnit.FOREVER.getDuration(),
        Duration.ofMillis(Long.MAX_VALUE),
        Duration.ofNanos(Long.MAX_VALUE));
  }

  @ParameterizedTest
  @MethodSource("veryLongDeadlines")
  void aDeadlineMayBeForEver(Duration deadline) throws IOException {
    ClientOptions options = ClientOptions.of(List.of(node.endpoint())).withDeadline(deadline);
    assertThat(options.deadline()).isEqualTo(deadline);
    try (RialtoClient patient = RialtoClient.connect(options)) {
      CommandResult done = patient.execute(add("alice", 1));
      assertThat(done.kind()).isEqualTo(Kind.DONE);
      assertThat(patient.resolve(done.session(), done.sequence()).join().kind())
          .isEqualTo(Kind.DONE);
      assertThat(patient.request("id-1", add("alice", 2)).join().kind()).isEqualTo(Kind.DONE);
      assertThat(patient.summary("alice", Consistency.STRICT).join().getCode())
          .isEqualTo(ResultCode.OK);
      assertThat(patient.summaries(Consistency.STRICT, account -> {})).isPositive();
      assertThat(patient.dumpLog("", 0, OutputStream.nullOutputStream())).isPositive();
      assertThat(patient.status(node.endpoint(), 0).join().getNodeId()).isEqualTo("scripted");
      assertThat(patient.transferLeadership(node.endpoint(), "")).succeedsWithin(SOON);
      assertThat(patient.takeSnapshot(node.endpoint())).succeedsWithin(SOON);
    }
  }

  @Test
  void aDeadlineOfNoTimeIsRefused() {
    ClientOptions options = ClientOptions.of(List.of(node.endpoint()));
    for (Duration none : List.of(Duration.ZERO, Duration.ofNanos(-1), Duration.ofDays(-1))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> options.withDeadline(none))
          .withMessageContaining("must be positive");
    }
  }

  @Test
  void theShortestDeadlineEndsACommandAsRetryOrUnknown() throws Exception {
    node.script = command -> ScriptedNode.IGNORE;
    try (RialtoClient hasty = connect(Duration.ofNanos(1))) {
      CommandResult result =
          hasty.submit(add("alice", 1)).get(SOON.toMillis(), TimeUnit.MILLISECONDS);
      assertThat(result.kind()).isIn(Kind.RETRY, Kind.UNKNOWN);
    }
  }
}
