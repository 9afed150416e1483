package io.rialto.chaos.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.workloads.WorkloadCommand;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CashWorkloadTest {

  @Test
  void noCommandNeedsAPriceArmsATriggerOrNamesAUsersAccount() {
    List<Command> commands =
        Stream.generate(new CashWorkload(7, 1_003, () -> false)::next)
            .takeWhile(Objects::nonNull)
            .map(WorkloadCommand::command)
            .toList();

    assertThat(commands.stream().map(Command::getNumber).distinct()).hasSize(1_003);
    assertThat(commands.stream().map(Command::getKind).distinct())
        .containsOnly(
            CommandKind.ADD,
            CommandKind.SET_BUY_AMOUNT,
            CommandKind.CANCEL_SET_BUY,
            CommandKind.DISPLAY_SUMMARY);
    assertThat(commands)
        .allMatch(command -> command.getLimitCents() == 0 && CommandShape.check(command).isEmpty());
    assertThat(commands.stream().map(Command::getUser).distinct())
        .hasSize(100)
        .allMatch(user -> user.startsWith("prove-"));
  }

  @Test
  void itEndsWhenItIsStopped() {
    AtomicBoolean isStopped = new AtomicBoolean();
    CashWorkload workload = new CashWorkload(1, 10, isStopped::get);
    assertThat(workload.next()).isNotNull();

    isStopped.set(true);

    assertThat(workload.next()).isNull();
  }
}
