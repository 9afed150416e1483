package io.rialto.workloads.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Symbols;
import io.rialto.workloads.MalformedLine;
import io.rialto.workloads.WorkloadCommand;
import io.rialto.workloads.WorkloadReader;
import io.rialto.workloads.WorkloadSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSymbolsTest {
  @Test
  void aTickerIsMalformedOnlyForAClusterWithTheCoursesSymbols(@TempDir Path folder)
      throws IOException {
    Path tickers =
        Files.writeString(folder.resolve("tickers.txt"), "ADD,alice,5\nQUOTE,alice,brk.b\n");
    Path letters = Files.writeString(folder.resolve("letters.txt"), "QUOTE,alice,ABC\n");
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog());
        RialtoClient client = RialtoClient.connect(ClientOptions.of(List.of(node.endpoint())))) {
      List<String> endpoints = List.of(node.endpoint());
      node.status = NodeStatus.newBuilder().setReady(true).build();
      ClusterSymbols course = new ClusterSymbols(client, endpoints);
      assertThat(course.firstRefused(letters)).isEmpty();
      assertThat(course.firstRefused(tickers).orElseThrow().toString())
          .startsWith("line 2: symbol \"BRK.B\" is not 1 to 3 ASCII letters")
          .contains("cluster symbols exchange");
      try (WorkloadSource lines = course.checked(WorkloadReader.open(tickers))) {
        assertThat(lines.next()).isInstanceOf(WorkloadCommand.class);
        assertThat(lines.next()).isInstanceOf(MalformedLine.class);
        assertThat(lines.next()).isNull();
      }

      node.status = node.status.toBuilder().setSymbols(Symbols.EXCHANGE).build();
      assertThat(new ClusterSymbols(client, endpoints).firstRefused(tickers)).isEmpty();
    }
  }
}
