package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedCalls;
import io.rialto.proto.calls.OrderPage;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it replaces standard output")
class UnwritableOutputTest {
  @Test
  void aListThatCannotBeWrittenIsNoSuccess() {
    ScriptedCalls node = new ScriptedCalls();
    node.answer(OrderPage.newBuilder());
    PrintStream original = System.out;
    System.setOut(
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8) {
          @Override
          public boolean checkError() {
            return true;
          }
        });
    try {
      CommandLineRun run = CommandLineRun.onVirtualTime(node, "orders", "list", "ann");
      assertThat(run.error()).contains("standard output cannot be written");
      assertThat(run.exitCode()).isEqualTo(ExitCodes.USAGE);
    } finally {
      System.setOut(original);
    }
  }
}
