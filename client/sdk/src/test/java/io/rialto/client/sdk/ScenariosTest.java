package io.rialto.client.sdk;

import static io.rialto.client.sdk.ScenarioNode.USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.sdk.ScenarioCall.Caller;
import io.rialto.client.sdk.ScenarioCall.SeenEnough;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.WatchRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@code client/scenarios.txt}, which describes each scenario. Those about time run on a
 * virtual clock; those about threads on real ones, with a deadline that never comes.
 */
@Tag("P2")
@Tag("P6")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ScenariosTest {

  private static final Duration DEADLINE = Duration.ofSeconds(4);
  private static final Duration OUTAGE = Duration.ofMinutes(11);
  private static final Duration BEYOND_THE_OUTAGE = Duration.ofMinutes(15);

  /** Returns the outcome. */
  private interface Scenario {
    String run(ScenarioCall call) throws Exception;
  }

  private final Map<String, Scenario> scenarios =
      Map.ofEntries(
          Map.entry("silent-node", this::silentNode),
          Map.entry("slow-steps", this::slowSteps),
          Map.entry("abort-in-flight", this::abortInFlight),
          Map.entry("abort-in-callback", this::abortInCallback),
          Map.entry("abort-between-steps", this::abortBetweenSteps),
          Map.entry("after-close", this::afterClose),
          Map.entry("fork", this::fork),
          Map.entry("interrupt", this::interrupt),
          Map.entry("blocked-callback", this::blockedCallback),
          Map.entry("wait-in-callback", this::waitInCallback),
          Map.entry("token-expires", this::tokenExpires),
          Map.entry("token-expires-in-call", this::tokenExpiresInCall),
          Map.entry("token-lost-with-reply", this::tokenLostWithReply),
          Map.entry("old-password", this::oldPassword),
          Map.entry("port-forward", this::portForward),
          Map.entry("port-forward-stranger", this::portForwardStranger),
          Map.entry("long-outage", this::longOutage),
          Map.entry("suspended-host", this::suspendedHost),
          Map.entry("settle-after-outage", this::settleAfterOutage),
          Map.entry("outage-before-sending", this::outageBeforeSending),
          Map.entry("late-predecessor", call -> predecessors().latePredecessor(call)),
          Map.entry("unresolved-predecessor", call -> predecessors().unresolvedPredecessor(call)),
          Map.entry("applied-predecessor", call -> predecessors().appliedPredecessor(call)),
          Map.entry("expired-predecessor", call -> predecessors().expiredPredecessor(call)),
          Map.entry("logged-out-predecessor", call -> predecessors().loggedOutPredecessor(call)),
          Map.entry("reply-quota", call -> predecessors().replyQuota(call)),
          Map.entry("reply-quota-on-resolve", call -> predecessors().replyQuotaOnResolve(call)),
          Map.entry("slow-watcher", this::slowWatcher),
          Map.entry("oversized", this::oversized));

  private final List<RialtoClient> threaded = new ArrayList<>();
  private ScenarioNode node;
  private VirtualClients virtual;

  static List<ScenarioLine> lines() throws IOException {
    return ScenarioLine.read().stream().filter(line -> !line.isAboutWaiting()).toList();
  }

  static List<ScenarioLine> waitingLines() throws IOException {
    return ScenarioLine.read().stream().filter(ScenarioLine::isAboutWaiting).toList();
  }

  @BeforeEach
  void start() throws IOException {
    node = new ScenarioNode();
    virtual = new VirtualClients(node);
  }

  @AfterEach
  void stop() {
    threaded.forEach(RialtoClient::abort);
    node.close();
  }

  @Test
  void theListAndThisClassHaveTheSameScenarios() throws IOException {
    assertThat(lines().stream().map(ScenarioLine::scenario)).hasSameElementsAs(scenarios.keySet());
    assertThat(waitingLines().stream().map(ScenarioLine::scenario))
        .hasSameElementsAs(WaitingScenarios.BY_NAME.keySet());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("lines")
  void aCallEndsAsTheListSays(ScenarioLine line) throws Exception {
    assertThat(scenarios).containsKey(line.scenario());
    assertThat(scenarios.get(line.scenario()).run(line.call())).isEqualTo(line.outcome());
    assertThat(node.applied()).as("times applied").isEqualTo(line.applied());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("waitingLines")
  void aCallThatWaitsEndsAsTheListSays(ScenarioLine line) {
    new WaitingScenarios(line).run();
  }

  private ClientOptions options(Duration deadline) {
    return ClientOptions.of(List.of(node.endpoint())).withDeadline(deadline);
  }

  private PredecessorScenarios predecessors() {
    return new PredecessorScenarios(node, virtual);
  }

  private ClientOptions withPassword() {
    return options(DEADLINE).withLogIn(USER, node.password);
  }

  private Caller onVirtualTime(ClientOptions options) {
    return new Caller(virtual.connect(options), node.endpoint());
  }

  private Caller onThreads() throws IOException {
    String endpoint = node.listen();
    RialtoClient client =
        RialtoClient.connect(options(Duration.ofDays(1)).withEndpoints(List.of(endpoint)));
    threaded.add(client);
    return new Caller(client, endpoint);
  }

  /** The clock skips on to a call's last timer, which is due a second after its last attempt. */
  private String withinDeadline(Supplier<String> call) {
    Duration latest = virtual.elapsed().plus(DEADLINE).plusSeconds(1);
    String outcome = call.get();
    assertThat(virtual.elapsed()).isLessThanOrEqualTo(latest);
    return outcome;
  }

  private static <T> FutureTask<T> inBackground(Callable<T> call) {
    FutureTask<T> task = new FutureTask<>(call);
    new Thread(task).start();
    return task;
  }

  private static void awaitUntil(Callable<Boolean> condition) {
    await().forever().pollInterval(Duration.ofMillis(5)).until(condition);
  }

  /** Returns once the silent node has the call. */
  private FutureTask<String> inFlight(ScenarioCall call, Caller caller) {
    node.keepSilent(call);
    FutureTask<String> outcome = inBackground(() -> call.make(caller));
    awaitUntil(() -> !node.unanswered.isEmpty());
    return outcome;
  }

  /** Runs a step in a continuation; tries again if that was attached too late to be one. */
  private static <T> CompletableFuture<T> inCallback(Caller caller, Supplier<T> step) {
    Thread own = Thread.currentThread();
    while (true) {
      CompletableFuture<Optional<T>> ran =
          caller
              .client()
              .summary("trigger", Consistency.STALE)
              .thenApply(
                  read ->
                      Thread.currentThread().equals(own)
                          ? Optional.empty()
                          : Optional.of(step.get()));
      if (!ran.isDone() || ran.join().isPresent()) {
        // A plain future: whoever waits for one of the client's own may run the step itself.
        return CompletableFuture.allOf(ran).thenApply(done -> ran.join().orElseThrow());
      }
    }
  }

  private String silentNode(ScenarioCall call) {
    node.keepSilent(call);
    return withinDeadline(() -> call.make(onVirtualTime(options(DEADLINE))));
  }

  private String slowSteps(ScenarioCall call) {
    Caller caller = onVirtualTime(withPassword());
    if (call == ScenarioCall.RESOLVE) {
      return resolveBehindOthers(caller.client());
    }
    if (call == ScenarioCall.ADMIN) {
      node.keepSilent(
          call,
          first -> {
            node.keepSilent(call);
            virtual.schedule(3_000, () -> ScenarioNode.refuseToken(first));
          });
    } else {
      node.stall(call);
    }
    return withinDeadline(() -> call.make(caller));
  }

  /** Each of three unknown commands takes three seconds to resolve. */
  private String resolveBehindOthers(RialtoClient client) {
    node.keepSilent(ScenarioCall.COMMAND);
    CommandResult last = virtual.addTogether(client, USER, 3).get(2);
    AtomicLong dueSeconds = new AtomicLong(virtual.elapsed().toSeconds() + 3);
    node.scripted.refusal =
        () -> {
          if (virtual.elapsed().toSeconds() < dueSeconds.get()) {
            return ScriptedLog.refusal(ResultCode.OVERLOADED);
          }
          dueSeconds.addAndGet(3);
          return null;
        };
    return withinDeadline(
        () -> ScenarioCall.outcome(client.resolve(last.session(), last.sequence()).join().kind()));
  }

  private String abortInFlight(ScenarioCall call) throws Exception {
    Caller caller = onThreads();
    FutureTask<String> outcome = inFlight(call, caller);
    caller.client().abort();
    return outcome.get();
  }

  private String abortInCallback(ScenarioCall call) throws Exception {
    Caller caller = onThreads();
    CompletableFuture<Void> isInFlight = new CompletableFuture<>();
    CompletableFuture<Void> isInCallback = new CompletableFuture<>();
    CompletableFuture<Boolean> closed =
        inCallback(
            caller,
            () -> {
              isInCallback.complete(null);
              isInFlight.join();
              caller.client().abort();
              return true;
            });
    isInCallback.join();
    FutureTask<String> outcome = inFlight(call, caller);
    isInFlight.complete(null);
    closed.join();
    return outcome.get();
  }

  private String abortBetweenSteps(ScenarioCall call) throws IOException {
    if (call.method().getType() == MethodType.SERVER_STREAMING) {
      Caller caller = onThreads();
      AtomicInteger visits = new AtomicInteger();
      String outcome =
          call.make(
              caller,
              USER,
              () -> {
                visits.incrementAndGet();
                caller.client().abort();
              });
      assertThat(visits).as("nothing is handed on after the abort").hasValue(1);
      return outcome;
    }
    Caller caller = onVirtualTime(options(DEADLINE));
    node.isAway =
        () -> {
          virtual.schedule(0, caller.client()::beginAbort);
          return true;
        };
    return call.make(caller);
  }

  private String afterClose(ScenarioCall call) throws IOException {
    Caller caller = onThreads();
    caller.client().close();
    return call.make(caller);
  }

  private String fork(ScenarioCall call) {
    assertThat(call.make(onVirtualTime(options(DEADLINE)))).isEqualTo("done");
    return call.make(onVirtualTime(options(DEADLINE)));
  }

  private String interrupt(ScenarioCall call) throws Exception {
    Caller caller = onThreads();
    FutureTask<Object> first =
        new FutureTask<>(
            () ->
                call == ScenarioCall.COMMAND ? caller.client().add(USER, 100) : call.make(caller));
    Thread thread = new Thread(first);
    node.keepSilent(call, taken -> thread.interrupt());
    thread.start();
    Object told = first.get();
    node.heal();
    // A call that went on behind its caller's back would now be sent again, and applied.
    node.unanswered.forEach(taken -> taken.close(Status.UNAVAILABLE, new Metadata()));
    if (told instanceof CommandResult unknown) {
      assertThat(unknown.kind()).isEqualTo(CommandResult.Kind.UNKNOWN);
      CommandResult settled = caller.client().resolve(unknown.session(), unknown.sequence()).join();
      assertThat(settled.reply().getCode()).isEqualTo(ResultCode.CANCELLED);
    } else {
      assertThat(told).isIn("unknown", "failed");
    }
    return call.make(caller);
  }

  private String blockedCallback(ScenarioCall call) throws IOException {
    Caller caller = onThreads();
    CompletableFuture<Boolean> blocked = new CompletableFuture<>();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    CompletableFuture<Boolean> callback =
        inCallback(caller, () -> blocked.complete(true) && released.join());
    blocked.join();
    String outcome = call.make(caller);
    released.complete(true);
    callback.join();
    return outcome;
  }

  private String waitInCallback(ScenarioCall call) throws IOException {
    Caller caller = onThreads();
    return inCallback(caller, () -> call.make(caller)).join();
  }

  private Caller loggedIn() {
    Caller caller = onVirtualTime(withPassword());
    assertThat(caller.client().summary(USER, Consistency.STRICT).join().getCode())
        .isEqualTo(ResultCode.OK);
    virtual.advance(Duration.ofMinutes(1));
    return caller;
  }

  private String tokenExpires(ScenarioCall call) {
    Caller caller = loggedIn();
    node.expireTokens();
    String outcome = call.make(caller);
    assertThat(node.logIns).hasValue(2);
    return outcome;
  }

  private String tokenExpiresInCall(ScenarioCall call) {
    Caller caller = loggedIn();
    node.keepSilent(
        call,
        taken -> {
          node.heal();
          node.expireTokens();
          ScenarioNode.refuseToken(taken);
        });
    return call.make(caller);
  }

  private String tokenLostWithReply(ScenarioCall call) {
    node.loseReply(call, node::expireTokens);
    return call.make(onVirtualTime(options(DEADLINE).withToken(node.newToken())));
  }

  private String oldPassword(ScenarioCall call) {
    ClientOptions options = withPassword();
    node.password = "changed";
    virtual.hold();
    Wires wires = virtual.wires(options);
    new MemberWatch(wires, false).start();
    String outcome = call.make(new Caller(new RialtoClient(options, wires), node.endpoint()));
    virtual.advance(Duration.ofMinutes(10));
    assertThat(node.arrived).contains("Status");
    assertThat(node.logIns).hasValue(1);
    return outcome;
  }

  private String portForward(ScenarioCall call) throws IOException {
    try (ScenarioNode leader = new ScenarioNode()) {
      virtual = new VirtualClients(node, leader);
      virtual.network.pause(leader);
      return sixTimesThroughTheFollower(call, leader);
    }
  }

  private String portForwardStranger(ScenarioCall call) throws IOException {
    try (ScenarioNode stranger = new ScenarioNode()) {
      node.scripted.status = NodeStatus.newBuilder().setClusterLife(7).build();
      stranger.scripted.status = NodeStatus.newBuilder().setClusterLife(8).build();
      virtual = new VirtualClients(node, stranger);
      String outcome = sixTimesThroughTheFollower(call, stranger);
      assertThat(stranger.arrived).containsOnly("Status");
      return outcome;
    }
  }

  /** With a deadline that one attempt to connect would use up. */
  private String sixTimesThroughTheFollower(ScenarioCall call, ScenarioNode advertised) {
    node.leader = advertised.endpoint();
    Caller caller = onVirtualTime(options(Duration.ofSeconds(1)));
    List<String> outcomes = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      outcomes.add(call.make(caller));
      virtual.advance(Duration.ofSeconds(2));
    }
    return String.join(",", outcomes.stream().distinct().toList());
  }

  private void beginOutage() {
    Duration end = virtual.elapsed().plus(OUTAGE);
    node.isAway = () -> virtual.elapsed().compareTo(end) < 0;
    node.forgetRequestIds();
  }

  private String longOutage(ScenarioCall call) {
    node.loseReply(call, this::beginOutage);
    return call.make(onVirtualTime(options(BEYOND_THE_OUTAGE)));
  }

  private String suspendedHost(ScenarioCall call) {
    node.loseReply(
        call,
        () -> {
          virtual.suspend(OUTAGE);
          node.forgetRequestIds();
        });
    return call.make(onVirtualTime(options(DEADLINE)));
  }

  private String settleAfterOutage(ScenarioCall call) {
    node.loseReply(call, this::beginOutage);
    RialtoClient client = virtual.connect(options(DEADLINE));
    Supplier<CommandResult> request = () -> client.request("id", Commands.add(USER, 100)).join();
    boolean isRequest = call == ScenarioCall.REQUEST;
    CommandResult unknown = isRequest ? request.get() : client.add(USER, 100);
    assertThat(unknown.kind()).isEqualTo(CommandResult.Kind.UNKNOWN);
    if (isRequest) {
      assertThat(request.get().kind())
          .as("a second call that sends nothing does not say that nothing happened")
          .isEqualTo(CommandResult.Kind.UNKNOWN);
    }
    virtual.advance(OUTAGE);
    CommandResult settled =
        isRequest ? request.get() : client.resolve(unknown.session(), unknown.sequence()).join();
    return ScenarioCall.outcome(settled.kind());
  }

  private String outageBeforeSending(ScenarioCall call) {
    beginOutage();
    return call.make(onVirtualTime(options(BEYOND_THE_OUTAGE)));
  }

  /** Ten changes a second, and a second for each visit. */
  private String slowWatcher(ScenarioCall call) throws IOException {
    assertThat(call).isEqualTo(ScenarioCall.WATCH);
    AtomicLong newest = new AtomicLong(1);
    try {
      virtual
          .connect(options(DEADLINE))
          .watch(
              WatchRequest.getDefaultInstance(),
              reply -> {
                assertThat(reply.getLogIndex()).isEqualTo(newest.get());
                if (newest.get() > 50) {
                  throw new SeenEnough();
                }
                for (int i = 0; i < 10; i++) {
                  virtual.advance(Duration.ofMillis(100));
                  newest.set(node.change());
                }
              });
      return "ended";
    } catch (SeenEnough enough) {
      return "done";
    }
  }

  private String oversized(ScenarioCall call) {
    String outcome = call.make(onVirtualTime(options(DEADLINE)), "x".repeat(5_000_000));
    assertThat(node.arrived).isEmpty();
    return outcome;
  }
}
