package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.ContractFiles;
import io.rialto.proto.cluster.GetSchemaReply;
import io.rialto.proto.cluster.MachineStatus;
import io.rialto.proto.testcalls.TestCallsProto;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A subcommand of a custom state machine encodes by the jar in force, or not at all. */
class MeantSchemaTest {
  private static final Contract CALLS =
      Contract.of("testcalls", TestCallsProto.getDescriptor().findServiceByName("TestCalls"));
  private static final JarSchema IN_FORCE = new JarSchema("aa", CALLS, 0);
  private static final JarSchema OTHER = new JarSchema("bb", CALLS, 0);

  @TempDir Path root;
  private ScriptedNode node;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    node.status =
        node.status.toBuilder().setMachine(MachineStatus.newBuilder().setDigest("aa")).build();
  }

  @AfterEach
  void stop() throws IOException {
    node.close();
  }

  @Test
  void theNodesSchemaGoesBeforeAnotherFileAndNeedsNone() {
    node.schema =
        GetSchemaReply.newBuilder()
            .setDigest("aa")
            .setName(CALLS.name())
            .addAllFiles(ContractFiles.of(CALLS))
            .build();

    assertThat(List.of(meant(Optional.of(OTHER)), meant(Optional.empty())))
        .allSatisfy(
            meant -> {
              assertThat(meant.schema().digest()).isEqualTo("aa");
              assertThat(MachineVerbs.synopses(meant.schema().contract(), List.of()))
                  .isEqualTo(MachineVerbs.synopses(CALLS, List.of()));
            });
  }

  @Test
  void nodesThatServeNoSchemaNeedTheFileThatIsInForce() {
    assertThat(meant(Optional.of(IN_FORCE))).isEqualTo(new MeantSchema(IN_FORCE, true));
    assertThatThrownBy(() -> meant(Optional.of(OTHER))).hasMessageContaining("jar aa is in force");
  }

  @Test
  void aFileThatNoNodeHadConfirmedIsCheckedBeforeTheCall() {
    StringWriter out = new StringWriter();
    CommandLine topUp = new CommandLine(MachineVerbs.of(new MeantSchema(OTHER, false)).getFirst());

    int exitCode =
        topUp
            .setOut(new PrintWriter(out, true))
            .execute("5", "--user=ann", "--endpoints", node.endpoint());

    assertThat(exitCode).isEqualTo(ExitCodes.RETRY);
    assertThat(out.toString()).contains("jar aa is in force");
    assertThat(node.requests).isEmpty();
  }

  private MeantSchema meant(Optional<JarSchema> file) {
    ClusterVariables variables =
        new ClusterVariables(Map.of("RIALTO_ENDPOINTS", node.endpoint()), root);
    return MeantSchema.of(List.of("top-up", "5", "--json"), variables, file).orElseThrow();
  }
}
