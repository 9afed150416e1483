package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.proto.access.WhoAmIReply;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class AccessVerbTest {

  @Test
  void anOlderNodesWordThatTheClusterIsOpenIsCheckedByARead() throws IOException {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog())) {
      node.guard.who = WhoAmIReply.getDefaultInstance();
      String[] show = {"access", "show", "--endpoints", node.endpoint()};
      assertThat(CommandLineRun.of(show).out()).startsWith("open");

      node.guard.password = "secret";
      CommandLineRun run = CommandLineRun.of(show);
      assertThat(run.out()).isEmpty();
      assertThat(run.exitCode()).isNotZero();
    }
  }
}
