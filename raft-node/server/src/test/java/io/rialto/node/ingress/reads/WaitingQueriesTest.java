package io.rialto.node.ingress.reads;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import io.rialto.node.ingress.reads.WaitingQueries.Run;
import io.rialto.node.machine.chassis.EntryCosts;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.rows.Changes;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The test is the apply thread, the timer and the query threads. */
class WaitingQueriesTest {
  private final WaitingQueries queries = new WaitingQueries();
  private final Queue<CompletableFuture<Run>> runs = new ArrayDeque<>();
  private CompletableFuture<Void> waitOver;
  private long index;

  @Test
  void onlyAChangeUnderItsPrefixRunsAQueryAgain() {
    CompletableFuture<QueryReply> reply = hold("ada", run("jobs/", "é"));
    apply(Table.PLUGGED, "jobs");
    apply(Table.FACTS, "jobs/1");
    assertThat(runs).isEmpty();

    apply(Table.PLUGGED, "é");
    runs.remove().complete(run("jobs/"));
    apply(Table.PLUGGED, "é");
    assertThat(runs).isEmpty();
    apply(Table.PLUGGED, "jobs/1");
    runs.remove().complete(run());

    assertThat(reply)
        .isCompletedWithValue(
            run().reply().toBuilder().setAwaitedAtLogIndex(3).setWoken(true).build());
  }

  @Test
  void aFinalAnswerWithoutAChangeUnderThePrefixIsAMissedWakeUp() {
    apply(Table.PLUGGED, "first");
    CompletableFuture<QueryReply> reply = hold("ada", run("wrong/"));
    apply(Table.PLUGGED, "wrong/1");
    runs.remove().complete(run("wrong/"));
    apply(Table.PLUGGED, "jobs/1");
    waitOver.complete(null);
    runs.remove().complete(run());

    assertThat(reply)
        .isCompletedWithValue(
            run().reply().toBuilder().setAwaitedAtLogIndex(2).setMissedWakeUp(true).build());
  }

  @Test
  void aChangeThatRacesWithTheEndOfTheWaitIsNoMissedWakeUp() {
    assertThat(afterTheWait(() -> apply(Table.PLUGGED, "a"), ResultCode.OK).getMissedWakeUp())
        .as("applied during the last run")
        .isFalse();
    assertThat(afterTheWait(() -> index++, ResultCode.OK).getMissedWakeUp())
        .as("in the view, and not reported yet")
        .isFalse();
    Runnable snapshot =
        () -> {
          index += 50;
          apply(Table.META, "b");
        };
    assertThat(afterTheWait(snapshot, ResultCode.OK).getMissedWakeUp())
        .as("in a snapshot")
        .isFalse();
  }

  @Test
  void aChangeBeforeTheQueryWasHeldIsNoMissedWakeUp() {
    Run outdated = run("a");
    apply(Table.PLUGGED, "a");
    CompletableFuture<QueryReply> reply = hold("ada", outdated);
    runs.remove().complete(run());

    assertThat(reply.join().getMissedWakeUp()).isFalse();
  }

  @Test
  void aRejectionIsNoMissedWakeUp() {
    Runnable elsewhere = () -> apply(Table.PLUGGED, "b");

    assertThat(afterTheWait(elsewhere, ResultCode.OK).getMissedWakeUp()).isTrue();
    assertThat(afterTheWait(elsewhere, ResultCode.RULE_FAILED).getMissedWakeUp()).isFalse();
  }

  private QueryReply afterTheWait(Runnable duringTheLastRun, ResultCode code) {
    apply(Table.META, "before");
    CompletableFuture<QueryReply> reply = hold("ada", run("a"));
    waitOver.complete(null);
    duringTheLastRun.run();
    runs.remove().complete(new Run(run().reply().toBuilder().setCode(code).build(), List.of()));
    return reply.join();
  }

  @Test
  void noChangeIsMissedWhileAQueryRuns() {
    Run outdated = run("a");
    apply(Table.PLUGGED, "a");
    CompletableFuture<QueryReply> reply = hold("ada", outdated);
    for (String prefix : List.of("a", "b")) {
      outdated = run(prefix);
      apply(Table.PLUGGED, prefix);
      assertThat(runs).hasSize(1);
      runs.remove().complete(outdated);
    }
    outdated = run("b");
    apply(Table.PLUGGED, "unrelated");
    runs.remove().complete(outdated);

    assertThat(runs).isEmpty();
    assertThat(reply).isNotDone();
  }

  @Test
  void afterASnapshotAThousandAreWokenAFewAtATime() {
    List<CompletableFuture<QueryReply>> replies =
        Stream.generate(() -> hold(null, run("a"))).limit(1_000).toList();
    index += 50;
    apply(Table.META, "b");

    while (!runs.isEmpty()) {
      assertThat(runs).hasSizeLessThanOrEqualTo(WaitingQueries.QUERIES_WOKEN_MAX);
      runs.remove().complete(run());
    }
    assertThat(replies).allMatch(CompletableFuture::isDone);
  }

  @Test
  void theEndOfTheWaitGivesTheAnswerSoFar() {
    CompletableFuture<QueryReply> reply = hold("ada", run("a"));
    waitOver.complete(null);
    runs.remove().complete(run("a"));
    apply(Table.PLUGGED, "a");

    assertThat(reply).isCompletedWithValueMatching(QueryReply::getTimedOut);
    assertThat(runs).isEmpty();
  }

  @Test
  void aUserHasAShareWhichCallersWhoLeaveGiveBack() throws Exception {
    try (Context.CancellableContext calls = Context.current().withCancellation()) {
      for (int i = 0; i < ReadLimits.EVENT_POLLS_PER_USER_MAX; i++) {
        assertThat(calls.call(() -> hold("ada", run("a")))).isNotDone();
      }
      assertThat(hold("ada", run("a"))).isCompletedExceptionally();
      assertThat(hold("bob", run("b"))).isNotDone();
    }
    apply(Table.PLUGGED, "a");

    assertThat(runs).isEmpty();
    assertThat(hold("ada", run("a"))).isNotDone();
  }

  @Test
  void aNodeThatStopsSendsThemAway() {
    CompletableFuture<QueryReply> reply = hold("ada", run("a"));
    queries.close();

    assertThat(reply).isCompletedExceptionally();
  }

  private Run run(String... awaited) {
    return new Run(QueryReply.newBuilder().setLogIndex(index).build(), List.of(awaited));
  }

  private CompletableFuture<QueryReply> hold(String user, Run first) {
    waitOver = new CompletableFuture<>();
    return queries.hold(
        first,
        user,
        waitOver,
        () -> {
          CompletableFuture<Run> run = new CompletableFuture<>();
          runs.add(run);
          return run;
        });
  }

  private void apply(Table table, String key) {
    Changes changes = writer -> writer.write(table, key.getBytes(StandardCharsets.UTF_8), null);
    queries.applied(
        new EntryResult(
            ++index,
            1,
            0,
            null,
            List.of(),
            EntryCosts.NONE,
            List.of(),
            7,
            8,
            1,
            false,
            Long.MAX_VALUE,
            changes));
  }
}
