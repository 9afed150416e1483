package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.Context;
import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import io.rialto.node.NodeCluster;
import io.rialto.node.ingress.TestClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.reads.ReadLimits;
import io.rialto.node.plugged.BoardProto.Prefix;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.ResultCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rule that does not return is named, and takes no more with it than it must. */
class HangingRuleTest {
  private final TestClock clock = new TestClock();
  private final Loops loops = new Loops();
  private final Plugged machine = new Plugged(loops, new RuleWatch(clock::nanos));

  private static final class Loops extends Edition {
    final CompletableFuture<Void> released = new CompletableFuture<>();
    final AtomicInteger stuck = new AtomicInteger();
    volatile boolean inTimePassed;

    void loopIf(boolean loops) {
      if (loops) {
        stuck.incrementAndGet();
        released.join();
      }
    }

    @Override
    public void timePassed(Context context, RowWriter rows) {
      loopIf(inTimePassed);
    }

    @Override
    public Message execute(Message command, Context context, RowWriter rows) {
      loopIf(command.equals(Board.note("loop")));
      return BoardProto.Notes.getDefaultInstance();
    }

    @Override
    public Message query(Message query, Context context, RowReader rows) {
      String prefix = ((Prefix) query).getText();
      if (prefix.equals("recurse")) {
        throw new StackOverflowError();
      }
      loopIf(prefix.equals("loop"));
      return super.query(query, context, rows);
    }
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"Pin", "timePassed"})
  void healthAndStatusNameARuleThatBlocksTheLog(String rule, @TempDir Path directory)
      throws Exception {
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.start("n1", machine);
      cluster.execute(Edition.pin("a"));
      try {
        loops.inTimePassed = rule.equals("timePassed");
        cluster
            .futures("n1")
            .execute(ExecuteRequest.newBuilder().setCommand(Edition.pin("loop")).build());
        await().atMost(TestNode.PATIENCE).until(() -> loops.stuck.get() == 1);
        clock.skip(PluggedLimits.RULE_HANG_MILLIS);

        List<String> named = cluster.status("n1").getMachine().getHungRulesList();

        assertThat(named)
            .singleElement()
            .asString()
            .contains("hangs in " + rule + " at entry ", "Loops.loopIf(HangingRuleTest.java:");
        assertThat(cluster.node("n1").monitor().health().notReady()).containsAll(named);
        assertThat(machine.watch().blocksTheLog()).isTrue();
      } finally {
        loops.released.complete(null);
      }
      await().atMost(TestNode.PATIENCE).until(() -> cluster.node("n1").monitor().ready());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStopWaitsToSeeWhetherARunningRuleHangs(boolean hangs) throws Exception {
    RuleWatch watch = machine.watch();
    new Thread(() -> watch.inEntry(7, "Pin", () -> loops.execute(Board.note("loop"), null, null)))
        .start();
    try {
      await().atMost(TestNode.PATIENCE).until(() -> loops.stuck.get() == 1);
      FutureTask<Boolean> blocks = new FutureTask<>(watch::blocksTheLog);
      Thread stop = new Thread(blocks);
      stop.start();
      await()
          .atMost(TestNode.PATIENCE)
          .until(() -> blocks.isDone() || stop.getState() == Thread.State.TIMED_WAITING);

      if (hangs) {
        clock.skip(PluggedLimits.RULE_HANG_MILLIS);
      } else {
        loops.released.complete(null);
      }

      assertThat(blocks.get()).isEqualTo(hangs);
    } finally {
      loops.released.complete(null);
    }
  }

  @Test
  void aQueryThatRecursesWithoutEndIsRejected() {
    try (TestNode node = new TestNode(machine, clock)) {
      node.execute(Edition.pin("a"));

      QueryReply reply = node.calls().query(query("recurse"));

      assertThat(reply.getCode()).isEqualTo(ResultCode.RULE_FAILED);
      assertThat(reply.getMessage()).contains("java.lang.StackOverflowError");
    }
  }

  @Test
  void loopingQueriesAreAnsweredAndBlockNoOther() throws Exception {
    try (TestNode node = new TestNode(machine, clock)) {
      try {
        node.execute(Edition.pin("a"));
        List<Future<QueryReply>> looping =
            List.of(node.futures().query(query("loop")), node.futures().query(query("loop")));
        await().atMost(TestNode.PATIENCE).until(() -> loops.stuck.get() == ReadLimits.READ_THREADS);

        assertThat(node.calls().query(query("v")).getCode()).isEqualTo(ResultCode.OK);

        clock.skip(ReadLimits.QUERY_MILLIS_MAX);
        for (Future<QueryReply> reply : looping) {
          assertThat(reply.get().getMessage()).contains("board.Prefix has not returned");
        }
        assertThat(node.calls().query(query("loop")).getCode()).isEqualTo(ResultCode.RULE_FAILED);
        assertThat(loops.stuck).as("a retry gets no thread").hasValue(ReadLimits.READ_THREADS);
        assertThat(machine.watch().hung())
            .singleElement()
            .asString()
            .contains("hangs in query Read", "Loops.loopIf");
        assertThat(machine.watch().blocksTheLog()).isFalse();
      } finally {
        loops.released.complete(null);
      }
    }
  }

  @Test
  void aSlowQueryIsRejectedBeforeItsCallersDeadline() {
    try (TestNode node = new TestNode(machine, clock);
        RialtoClient client =
            RialtoClient.connect(
                ClientOptions.of(List.of(node.endpoint)).withDeadline(Duration.ofSeconds(8)))) {
      try {
        node.execute(Edition.pin("a"));
        CompletableFuture<QueryReply> reply =
            client.query(Mailbox.prefix("loop"), Consistency.STRICT);
        await().atMost(TestNode.PATIENCE).until(() -> loops.stuck.get() == 1);

        clock.skip(7_700);

        assertThat(reply.join().getMessage())
            .containsPattern("has not returned within [4-7]\\d{3} ms");
        assertThat(reply.join().getReason()).isEqualTo("MACHINE_FAILED");
      } finally {
        loops.released.complete(null);
      }
    }
  }

  private static QueryRequest query(String prefix) {
    return QueryRequest.newBuilder()
        .setConsistency(Consistency.STALE)
        .setCall(MachineCalls.of(Prefix.newBuilder().setText(prefix).build()))
        .build();
  }
}
