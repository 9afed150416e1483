package io.rialto.chaos.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rialto.chaos.bench.LoadPlan;
import io.rialto.chaos.bench.plan.LoadCommands;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class LoadOptionsTest {

  private static LoadPlan plan(String arguments) {
    return CommandLine.populateCommand(new LoadOptions(), arguments.split(" ", -1)).plan(0);
  }

  @ParameterizedTest
  @CsvSource({
    "--seed 1, WORKLOAD, 100, true",
    "--unary, WORKLOAD, 100, false",
    "--commands orders, ORDERS, 20, false",
    "--commands orders --session --symbols 100, ORDERS, 100, true",
    "--commands transfers --session, TRANSFERS, 0, true",
    // As the sweep of --compare etcd passes them to its JVM.
    "--symbols=0 --commands=transfers --session=false --unary=false, TRANSFERS, 0, false"
  })
  void theCommandsDecideTheDefaultsOfSymbolsAndSessions(
      String arguments, LoadCommands commands, int symbols, boolean usesSessions) {
    LoadPlan plan = plan(arguments);

    assertThat(plan.extras().commands()).isEqualTo(commands);
    assertThat(plan.symbols()).isEqualTo(symbols);
    assertThat(plan.extras().usesSessions()).isEqualTo(usesSessions);
  }

  @ParameterizedTest
  @CsvSource({
    "--unary --session, exclude each other",
    "--commands orders --unary, --unary needs --commands workload",
    "--commands transfers --symbols 5, --symbols does not apply",
    "--commands orders --symbols 0, --symbols must be 1 to 17576",
    "--commands transfers --users 1000001, --users must be 4 to 1000000"
  })
  void senselessCombinationsAreRefused(String arguments, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> plan(arguments))
        .withMessageContaining(message);
  }
}
