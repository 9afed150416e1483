package io.rialto.node.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.machine.chassis.Cost;
import io.rialto.node.statemachine.RuleTimes;
import io.rialto.proto.trading.ExecuteRequest;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How many commands each entry takes of an endless supply. */
class MeasuredCapTest {
  private static final Cost CHEAP = new Cost(100, 2);
  private static final Cost A_TENTH = new Cost(RuleLimits.ENTRY_FULL_BYTES / 10, 2);

  private final MeasuredCap cap = new MeasuredCap();
  private long nowNanos;
  private long ruleMicros = 5;
  private long callbackMillis;

  /** Stops the next entry's first command. */
  private long pauseMillis;

  @Test
  void cheapCommandsReachFullEntriesByDoubling() {
    assertThat(entries(15, "Post", CHEAP))
        .containsExactly(1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024, 2048, 4096, 4096, 4096);
  }

  @Test
  void costlyCommandsFillHalfAnEntryInBytesOrInWork() {
    assertThat(entries(5, "Post", A_TENTH)).containsExactly(1, 2, 4, 5, 5);
    assertThat(entries(4, "Count", new Cost(100, RuleLimits.ENTRY_FULL_ROW_ACCESSES / 8)))
        .containsExactly(1, 2, 4, 4);
  }

  @Test
  void aHigherCostCountsAtOnceAndALowerOneSlowly() {
    entries(10, "Post", CHEAP);
    entries(1, "Post", A_TENTH);

    assertThat(entries(3, "Post", CHEAP)).containsExactly(5, 10, 20);
  }

  @Test
  void aBurstAfterAPauseAndAnotherTypeStartLow() {
    entries(10, "Post", CHEAP);
    assertThat(entries(1, "Broadcast", A_TENTH)).containsExactly(1);

    nowNanos += TimeUnit.MILLISECONDS.toNanos(SequencerLimits.CUSTOM_WINDOW_MILLIS + 1);

    assertThat(entries(2, "Post", CHEAP)).containsExactly(16, 32);
  }

  @Test
  void duplicatesAfterAFailoverOpenNoWindow() {
    assertThat(entries(20, "Post", Cost.NONE)).startsWith(1, 2, 4, 8, 16).endsWith(16);
  }

  @Test
  void duplicatesDoNotLowerAMeasuredCost() {
    entries(5, "Post", A_TENTH);

    assertThat(entries(5, "Post", Cost.NONE)).containsOnly(5);
  }

  @Test
  void aNewJarIsMeasuredAgain() {
    entries(10, "Post", CHEAP);
    cap.forget();

    assertThat(entries(1, "Post", CHEAP)).containsExactly(1);
  }

  @Test
  void slowRulesFillATenthOfASecond() {
    ruleMicros = 3_000;
    assertThat(entries(8, "Check", CHEAP)).containsExactly(1, 2, 4, 8, 16, 32, 33, 33);
    ruleMicros = 2_000_000;
    assertThat(entries(4, "Sign", CHEAP)).containsOnly(1);
  }

  @Test
  void aSlowMethodGainsNothingFromACheapOneAndCostsItNothing() {
    entries(15, "Post", CHEAP);
    ruleMicros = 20_000;
    assertThat(entries(5, "Check", CHEAP)).containsExactly(1, 2, 4, 5, 5);
    ruleMicros = 5;
    assertThat(entries(1, "Post", CHEAP)).containsExactly(4096);
  }

  @Test
  void methodsShareAnEntrysTimeAndAreChargedTheirOwn() {
    List<Waiting> both = List.of(command("Check"), command("Post"));
    for (int entry = 0; entry < 10; entry++) {
      cap.beginEntry();
      both.forEach(each -> cap.admit(each, 0, nowNanos));
      cap.applied(
          both,
          List.of(CHEAP, CHEAP),
          new RuleTimes(new long[] {60_000_000, 10_000_000}, 0),
          nowNanos);
    }
    cap.beginEntry();

    assertThat(IntStream.of(0, 0, 1, 1, 1, 1, 1).mapToObj(at -> cap.admit(both.get(at), 0, 0)))
        .containsExactly(true, false, true, true, true, true, false);
  }

  @Test
  void aMethodThatTurnsSlowIsMisjudgedOnce() {
    entries(15, "Check", CHEAP);
    ruleMicros = 3_000;

    assertThat(entries(3, "Check", CHEAP)).containsExactly(4096, 33, 33);
  }

  @Test
  void aGcPauseShrinksAFewEntries() {
    entries(15, "Post", CHEAP);
    pauseMillis = 500;

    assertThat(entries(5, "Post", CHEAP)).containsExactly(4096, 786, 1573, 3147, 4096);
  }

  @Test
  void aColdFirstCommandDelaysFullEntriesByFour() {
    pauseMillis = 500;

    assertThat(entries(17, "Post", CHEAP)).startsWith(1, 1, 1, 1, 1, 3).endsWith(4096);
  }

  @Test
  void duplicatesDoNotLowerAMeasuredTime() {
    ruleMicros = 20_000;
    entries(5, "Check", CHEAP);
    ruleMicros = 0;

    assertThat(entries(5, "Check", Cost.NONE)).containsOnly(5);
  }

  @Test
  void commandsGetAsLongAsSlowTimersTakeInEveryEntry() {
    ruleMicros = 20_000;
    entries(10, "Check", CHEAP);
    callbackMillis = 200;
    assertThat(entries(4, "Check", CHEAP)).containsExactly(5, 5, 10, 10);
    callbackMillis = 0;
    assertThat(entries(2, "Check", CHEAP)).containsExactly(10, 5);
  }

  private static Waiting command(String type) {
    ExecuteRequest.Builder request = ExecuteRequest.newBuilder();
    request.getCommandBuilder().setUser("alice").getCallBuilder().setType(type);
    return Operations.requestCommand(Caller.NOBODY, request.build(), Request.NONE, null);
  }

  private List<Integer> entries(int count, String type, Cost cost) {
    Waiting command = command(type);
    return IntStream.range(0, count).mapToObj(entry -> entry(command, cost)).toList();
  }

  private int entry(Waiting command, Cost cost) {
    cap.beginEntry();
    int size = 0;
    while (size < SequencerLimits.ENTRY_OPERATIONS_MAX && cap.admit(command, size, nowNanos)) {
      size++;
    }
    long[] nanos = new long[size];
    Arrays.fill(nanos, TimeUnit.MICROSECONDS.toNanos(ruleMicros));
    nanos[0] += TimeUnit.MILLISECONDS.toNanos(pauseMillis);
    pauseMillis = 0;
    RuleTimes times = new RuleTimes(nanos, TimeUnit.MILLISECONDS.toNanos(callbackMillis));
    cap.applied(
        Collections.nCopies(size, command), Collections.nCopies(size, cost), times, nowNanos);
    return size;
  }
}
