package io.rialto.node.trading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Ranking;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.RefusedException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RankingsTest {
  @Test
  void callersRetryHoweverLongALargeRankingTakesAndShareOneComputation() {
    InMemoryState state = new InMemoryState();
    List<Operation> deposits =
        IntStream.rangeClosed(0, MachineLimits.PAGE_SIZE_MAX)
            .<Operation>mapToObj(
                user ->
                    new Operation.RequestCommand(
                        "", "", new Command(CommandKind.ADD, "u" + user, "", 1, "", 0)))
            .toList();
    state.write(
        Trading.chassis(state, MachineLimits.standard())
            .apply(new Entry(1, 1, "n1", 1, List.of(), deposits), false)
            .changes());
    Semaphore views = new Semaphore(0);
    Rankings rankings =
        new Rankings(
            () -> {
              views.acquireUninterruptibly();
              return StateView.of(state, () -> {});
            });

    for (int caller = 0; caller < 3; caller++) {
      assertThatThrownBy(() -> rankings.current(state)).hasCauseInstanceOf(RefusedException.class);
    }
    await().atMost(Duration.ofMinutes(1)).until(() -> views.getQueueLength() == 1);
    views.release(Integer.MAX_VALUE);

    Ranking ranking =
        await()
            .atMost(Duration.ofMinutes(1))
            .ignoreException(CompletionException.class)
            .until(() -> rankings.current(state), Objects::nonNull);
    assertThat(ranking.size()).isEqualTo(deposits.size());
    assertThat(rankings.named(ranking.id())).containsSame(ranking);
  }
}
