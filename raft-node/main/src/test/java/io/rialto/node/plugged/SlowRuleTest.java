package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.RowWriter;
import io.rialto.node.clock.ClockLimits;
import io.rialto.node.cluster.peers.LeaderStability;
import io.rialto.node.ingress.TestClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.node.statemachine.RuleTimes;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rules that take long, on a clock that only they move. */
class SlowRuleTest {
  private final AtomicLong nanos = new AtomicLong();
  private final RuleWatch watch = new RuleWatch(nanos::get);
  private final Plugged machine = new Plugged(new Slow(), watch);

  /** A note's text says for how many milliseconds its rule runs. */
  private final class Slow extends Edition {
    @Override
    public Message execute(Message command, Context context, RowWriter rows) {
      spend(Long.parseLong(((BoardProto.Note) command).getText()));
      return BoardProto.Notes.getDefaultInstance();
    }
  }

  private long spend(long millis) {
    return nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  @Test
  void aBurstIsSpreadOverEntriesOfATenthOfASecond() {
    try (TestNode node = new TestNode(machine, List.of())) {
      TestStream stream = node.openStream();
      stream.send(
          IntStream.rangeClosed(1, 60)
              .mapToObj(sequence -> stream.command(sequence, 0, Edition.pin("20")))
              .toArray(SessionCommand[]::new));

      List<Reply> replies = IntStream.rangeClosed(1, 60).mapToObj(stream::reply).toList();

      assertThat(replies).extracting(Reply::getCode).containsOnly(ResultCode.OK);
      Map<Long, Long> sizes =
          replies.stream()
              .collect(Collectors.groupingBy(Reply::getLogIndex, Collectors.counting()));
      assertThat(sizes.values()).contains(5L).allMatch(size -> size <= 5);
    }
  }

  @Test
  void waitingClientsAreToldToStayWhileRulesReturnAndToLeaveAfterwards() {
    TestClock clock = new TestClock();
    try (TestNode node = new TestNode(machine, clock)) {
      LeaderStability stability = LeaderStability.watch(node.ingress.peers(), clock);
      node.machine.hold();
      node.machine.elect("n1", true);

      for (int place = 1; place <= 20; place++) {
        clock.skip(500);
        watch.inEntry(7, place, "Pin", () -> spend(500));
      }

      assertThat(stability.millis(node.machine.leadership())).isGreaterThan(9_000);
      clock.skip(ClockLimits.SILENCE_MILLIS_MAX);
      assertThat(stability.millis(node.machine.leadership())).isZero();
      node.machine.release();
    }
  }

  @Test
  void commandsAreTimedByTheirPlaceAndApartFromCallbacks() {
    watch.inEntry(6, 1, "Pin", () -> spend(50));
    watch.inEntry(7, "timePassed", () -> spend(4));
    watch.inEntry(7, 100, "Pin", () -> spend(3));
    watch.inEntry(7, "nextDueMillis", () -> spend(1));

    RuleTimes times = machine.ruleTimes(7);

    assertThat(IntStream.of(0, 99, 100).mapToLong(times::commandNanos))
        .containsExactly(0L, 3_000_000L, 0L);
    assertThat(times.callbackNanos()).isEqualTo(5_000_000);
    assertThat(times.totalNanos()).isEqualTo(8_000_000);
    assertThat(machine.ruleTimes(6)).isSameAs(RuleTimes.NONE);
  }

  @Test
  void rulesThatReturnInAnEntryAreProgressAndQueriesAreNot() {
    AtomicInteger told = new AtomicInteger();
    machine.onRuleProgress(told::incrementAndGet);

    watch.inEntry(7, "timePassed", () -> spend(3_000));
    IntStream.rangeClosed(1, 1_000).forEach(at -> watch.inEntry(7, at, "Pin", () -> spend(10)));
    watch.inQuery("Read", () -> spend(1_000));

    assertThat(machine.rulesCompleted()).isEqualTo(1_001);
    assertThat(told).as("every 50 ms").hasValue(201);
  }
}
