package io.rialto.chaos.promises;

import static io.rialto.chaos.promises.Orders.add;
import static io.rialto.chaos.promises.Orders.buy;
import static io.rialto.chaos.promises.Orders.in;
import static io.rialto.chaos.promises.Orders.numbered;
import static io.rialto.chaos.promises.Orders.of;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.chaos.audit.AuditEvent;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.CommandResult.Kind;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** P6: a command ends as done, rejected, retry or unknown, and each of them is the truth. */
@Tag("P6")
@Tag("full")
class UnknownOutcomeIT {

  private static final int COMMANDS = 20;
  private static final int REFUSED_MAX = 8;
  private static final int MOMENT_MILLIS = 20;
  private static final Duration SHORT = Duration.ofSeconds(4);

  @RegisterExtension
  final SharedCluster shared = new SharedCluster(SharedCluster.Configuration.LINKED);

  private TrialCluster cluster;

  @BeforeEach
  void borrowCluster() {
    cluster = shared.get();
  }

  @Test
  void withoutAMajorityACommandEndsAsRetryOrAsUnknownWhichIsResolvedLater()
      throws IOException, InterruptedException {
    try (RialtoClient client = cluster.client(SHORT)) {
      await()
          .atMost(TrialCluster.PATIENCE)
          .until(() -> execute(client, "carol", 1).kind() == Kind.DONE);
      List<CommandResult> ended = new ArrayList<>(loseTheMajority(client, 0));
      while (ofKind(Kind.UNKNOWN, ended).isEmpty()) {
        // The entry that was under way held none of the commands.
        bringBackAll();
        cluster.leader();
        ended.addAll(loseTheMajority(client, ended.size()));
      }
      Map<Long, CommandResult> unknown = ofKind(Kind.UNKNOWN, ended);
      assertThat(ended).extracting(CommandResult::kind).doesNotContain(Kind.REJECTED);
      List<CommandResult> refused = sendUntilOneEndsAsRetry(client);
      CommandResult retry = refused.get(refused.size() - 1);

      assertThat(unknown.values())
          .allMatch(result -> result.session() > 0 && result.sequence() > 0);
      assertThat(retry.kind()).as(refused.toString()).isEqualTo(Kind.RETRY);
      assertThat(retry.reply().getCodeValue() / 1000).isEqualTo(8);

      bringBackAll();
      cluster.leader();
      Map<Long, CommandResult> resolved = new TreeMap<>(unknown);
      resolved.replaceAll((number, result) -> resolve(client, result));

      assertThat(resolved.values())
          .allMatch(
              result ->
                  result.kind() == Kind.DONE || result.reply().getCode() == ResultCode.CANCELLED);
      cluster.killAndRestart(cluster.leader());
      for (CommandResult result : resolved.values()) {
        assertThat(resolve(client, result).reply().getCode()).isEqualTo(result.reply().getCode());
      }
      Map<Long, CommandResult> done = ofKind(Kind.DONE, ended);
      resolved.forEach((number, result) -> done.put(number, result));
      done.values().removeIf(result -> result.kind() != Kind.DONE);
      assertThat(cluster.auditedCommands("alice"))
          .map(AuditEvent.UserCommand::number)
          .isEqualTo(List.copyOf(done.keySet()));
      assertThat(refused.subList(0, refused.size() - 1))
          .allMatch(result -> resolve(client, result).reply().getCode() == ResultCode.CANCELLED);
      for (int user = 0; user < refused.size(); user++) {
        assertThat(cluster.auditedCommands("bob" + user)).isEmpty();
      }
    }
  }

  /**
   * Without a leader, each attempt is refused. If the deadline falls between an attempt and its
   * refusal, the client cannot know that, and the command rightly ends as unknown. The next one is
   * another user's, so that it is sent and does not wait behind that one.
   */
  private static List<CommandResult> sendUntilOneEndsAsRetry(RialtoClient client) {
    List<CommandResult> ended = new ArrayList<>();
    do {
      ended.add(execute(client, "bob" + ended.size(), 1_000_000));
    } while (ended.get(ended.size() - 1).kind() == Kind.UNKNOWN && ended.size() < REFUSED_MAX);
    return ended;
  }

  /**
   * Sends commands, numbered from the next one on, without a pause while the others go: so some are
   * under way when the majority is gone. Returns what they end as.
   */
  private List<CommandResult> loseTheMajority(RialtoClient client, int sent)
      throws IOException, InterruptedException {
    String leader = cluster.leader();
    List<String> others = cluster.nodes().stream().filter(id -> !id.equals(leader)).toList();
    AtomicBoolean gone = new AtomicBoolean();
    CompletableFuture<List<CompletableFuture<CommandResult>>> submitted =
        CompletableFuture.supplyAsync(() -> submitUntil(gone, client, sent));
    // Stopped first: of one that is killed the leader would hear, and take no more commands.
    for (String other : others) {
      cluster.processes().pause(other);
    }
    gone.set(true);
    List<CompletableFuture<CommandResult>> all = submitted.join();
    for (String other : others) {
      cluster.processes().kill(other);
    }
    List<CommandResult> ended = all.stream().map(CompletableFuture::join).toList();
    await()
        .atMost(TrialCluster.PATIENCE)
        .until(() -> cluster.status(leader).getRole() != Role.LEADER);
    // For a moment more it may hand to its log what it is given, and never learn what became of it.
    await()
        .atMost(TrialCluster.PATIENCE)
        .until(
            () -> cluster.node(leader).execute("", add("somebody", 1)).getCodeValue() / 1000 == 8);
    return ended;
  }

  /** Each is sent when the one before it is answered, or after a moment without an answer. */
  private static List<CompletableFuture<CommandResult>> submitUntil(
      AtomicBoolean gone, RialtoClient client, int sent) {
    List<CompletableFuture<CommandResult>> submitted = new ArrayList<>();
    for (long number = sent + 1L; !gone.get() || number <= sent + COMMANDS; number++) {
      CompletableFuture<CommandResult> next = client.submit(numbered(add("alice", 1), number));
      submitted.add(next);
      next.copy().completeOnTimeout(null, MOMENT_MILLIS, TimeUnit.MILLISECONDS).join();
    }
    return submitted;
  }

  private void bringBackAll() throws IOException {
    for (String node : cluster.nodes()) {
      if (!cluster.processes().isRunning(node)) {
        cluster.processes().launch(node);
      }
    }
  }

  private static Map<Long, CommandResult> ofKind(Kind kind, List<CommandResult> ended) {
    Map<Long, CommandResult> byNumber = new TreeMap<>();
    for (int i = 0; i < ended.size(); i++) {
      if (ended.get(i).kind() == kind) {
        byNumber.put(i + 1L, ended.get(i));
      }
    }
    return byNumber;
  }

  private static CommandResult execute(RialtoClient client, String user, long number) {
    return client.execute(numbered(add(user, 1), number));
  }

  private static CommandResult resolve(RialtoClient client, CommandResult unknown) {
    return await()
        .atMost(TrialCluster.PATIENCE)
        .until(
            () -> client.resolve(unknown.session(), unknown.sequence()).join(),
            result -> result.kind() != Kind.UNKNOWN);
  }

  @Test
  void commandsParkedForAPriceAreSentBackAtALeaderChangeAndNeverSubmittedLater()
      throws IOException, InterruptedException {
    cluster.startQuotes();
    String user = "patient";
    String old = cluster.leader();
    long session = cluster.openSession();
    SessionCommand funds = in(session, 1, 0, add(user, 10_000_00));
    List<SessionCommand> parked =
        List.of(
            in(session, 2, 1, buy(user, "ABC", 6_000_00)),
            in(session, 3, 2, of(CommandKind.COMMIT_BUY, user)));
    cluster.settled(node -> node.send(List.of(funds)).get(0));
    cluster.processes().pause(ProcessCluster.QUOTE_SIMULATOR);
    try (CommandCalls toOld = cluster.node(old).stream()) {
      List<CompletableFuture<Reply>> sentBack = toOld.send(parked);
      // Answered after what was sent before it: by then the parked ones are in their queue.
      cluster.node(old).execute("", add("somebody", 1));
      cluster.processes().pause(old);
      String next = cluster.leaderOtherThan(old);
      try (CommandCalls toNext = cluster.node(next).stream()) {
        List<CompletableFuture<Reply>> again = toNext.send(parked);
        cluster.processes().resume(old);

        for (CompletableFuture<Reply> each : sentBack) {
          await().atMost(TrialCluster.PATIENCE).until(each::isDone);
          assertThat(each.isCompletedExceptionally() || each.join().getCodeValue() / 1000 == 8)
              .as("sent back, or the stream ended: %s", each)
              .isTrue();
        }
        cluster.processes().resume(ProcessCluster.QUOTE_SIMULATOR);
        again.forEach(each -> await().atMost(TrialCluster.PATIENCE).until(each::isDone));
      }
    }

    for (SessionCommand each : parked) {
      assertThat(cluster.settled(node -> node.send(List.of(each)).get(0)).getCode())
          .isEqualTo(ResultCode.OK);
    }
    cluster.processes().awaitReady(old);
    assertThat(cluster.auditedCommands(user))
        .map(AuditEvent.UserCommand::command)
        .containsExactly(CommandKind.ADD, CommandKind.BUY, CommandKind.COMMIT_BUY);
  }
}
