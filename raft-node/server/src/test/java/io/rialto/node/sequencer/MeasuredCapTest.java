package io.rialto.node.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.machine.chassis.Cost;
import io.rialto.node.ops.Limits;
import io.rialto.proto.trading.ExecuteRequest;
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

    nowNanos += TimeUnit.MILLISECONDS.toNanos(Limits.CUSTOM_WINDOW_MILLIS + 1);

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

  private List<Integer> entries(int count, String type, Cost cost) {
    ExecuteRequest.Builder request = ExecuteRequest.newBuilder();
    request.getCommandBuilder().setUser("alice").getCallBuilder().setType(type);
    Waiting command = Operations.requestCommand(Caller.NOBODY, request.build(), null);
    return IntStream.range(0, count).mapToObj(entry -> entry(command, cost)).toList();
  }

  private int entry(Waiting command, Cost cost) {
    cap.beginEntry();
    int size = 0;
    while (size < Limits.ENTRY_OPERATIONS_MAX && cap.admit(command, size, nowNanos)) {
      size++;
    }
    cap.applied(Collections.nCopies(size, command), Collections.nCopies(size, cost), nowNanos);
    return size;
  }
}
