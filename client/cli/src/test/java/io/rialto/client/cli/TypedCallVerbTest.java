package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Value;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.testcalls.TestCallsProto;
import io.rialto.proto.testcalls.TopUpRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class TypedCallVerbTest {
  @Test
  void aSubcommandFollowsFromTheDeclaration() throws IOException {
    Contract calls =
        Contract.of("trading", TestCallsProto.getDescriptor().findServiceByName("TestCalls"));
    StringWriter out = new StringWriter();
    CommandLine topUp =
        new CommandLine(MachineVerbs.ofContract(calls).get(0)).setOut(new PrintWriter(out, true));
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog())) {
      node.refusal =
          () ->
              Reply.newBuilder()
                  .setCode(ResultCode.RULE_FAILED)
                  .setReason("ALREADY_FUNDED")
                  .build();

      int exitCode =
          topUp.execute("5.00", "--user", "ann", "--json", "--endpoints", node.endpoint());

      assertThat(topUp.getCommandName()).isEqualTo("top-up");
      assertThat(node.requests.get(0).getCommand())
          .isEqualTo(Commands.call("ann", TopUpRequest.newBuilder().setTargetCents(500).build()));
      assertThat(exitCode).isOne();
      assertThat(out.toString()).contains("\"detail\":\"ALREADY_FUNDED\"");
    }
  }

  @Test
  void noAlternativeOfAOneofIsDroppedSilently() {
    Value.Builder value = Value.newBuilder();
    MessageWords.set(value, Value.getDescriptor().findFieldByName("string_value"), "a");

    assertThatThrownBy(
            () ->
                MessageWords.set(
                    value, Value.getDescriptor().findFieldByName("bool_value"), "true"))
        .hasMessageContaining("exclude each other");
  }
}
