package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.trading.ResultCode;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Timeout(120)
class AccessVerbTest {

  @Command(name = "users")
  private static final class AnyCall extends AccessCall {}

  @ParameterizedTest
  @ValueSource(strings = {"LAST_ADMINISTRATOR: nobody else", "nobody else"})
  void aRejectionNamesItsCodeOnce(String message) {
    AnyCall call = new AnyCall();
    StringWriter said = new StringWriter();
    CommandLine line = new CommandLine(call).setErr(new PrintWriter(said, true));

    call.tell(new Console(line), ResultCode.LAST_ADMINISTRATOR, message, "");

    assertThat(said.toString().strip()).isEqualTo("users: LAST_ADMINISTRATOR: nobody else");
  }

  @ParameterizedTest
  @CsvSource({
    "false, false, '', true, false",
    "false, true, y, true, true",
    "false, true, n, false, true",
    "false, true, '', false, true",
    "true, true, '', true, false"
  })
  void disablingAsksOnlyAtATerminalAndNamesTheWayBack(
      boolean yes, boolean isTerminal, String typed, boolean goesOn, boolean asks) {
    AccessVerb.Open disable =
        CommandLine.populateCommand(
            new AccessVerb.Open(), yes ? new String[] {"--yes"} : new String[0]);
    StringWriter screen = new StringWriter();
    var answers = new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8));

    assertThat(disable.isConfirmed(isTerminal, new PrintWriter(screen), answers)).isEqualTo(goesOn);
    assertThat(screen.toString().matches("(?s).*rialto access enable.*y/N.*")).isEqualTo(asks);
  }
}
