package io.rialto.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.rialto.node.inspect.InspectMain;
import io.rialto.node.offline.TestDisk;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupPart;
import io.rialto.proto.cluster.BackupRequest;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which node a backup takes when the leader n1 and the follower n2 are in a dispute. */
@Tag("full")
class BackupSourceChoiceTest {
  private static final String DISPUTE = "the state hashes differ at log index 105 (n1=aa n2=bb)";

  private static RecordedCluster cluster;
  private TestFolder folder;

  @BeforeAll
  static void replay(@TempDir Path work) throws IOException {
    cluster = new RecordedCluster(work);
  }

  @BeforeEach
  void backUpBeforeTheDispute(@TempDir Path work) throws IOException {
    folder = new TestFolder(work.resolve("folder"));
    folder.backUp(cluster.at(100));
  }

  @Test
  void theLeaderIsPreferredAndEveryToolNamesTheDispute() throws IOException {
    folder.backUp(new Disputed(sent -> {}, sent -> {}));
    folder.restore(100);
    assertThat(folder.remarks).hasSize(1);
    folder.restore(Moment.LATEST);
    folder.remarks.add(TestDisk.run(new InspectMain(), folder.root).text());

    assertThat(folder.remarks)
        .hasSize(3)
        .allMatch(said -> said.contains("the state of n1, which was disputed: " + DISPUTE));
  }

  @Test
  void aLeaderWhoseStateTheLogDoesNotGiveIsSkipped() throws IOException {
    folder.backUp(new Disputed(Disputed::diverge, sent -> {}));

    assertThat(folder.remarks.toString()).contains("skipped n1", "the state of n2");
    assertThat(folder.verify().findings()).isEmpty();
  }

  @Test
  void ifTheLogGivesNeitherStateTheFailureNamesTheDispute() {
    assertThatThrownBy(() -> folder.backUp(new Disputed(Disputed::diverge, Disputed::diverge)))
        .hasMessageContainingAll("n1: ", "n2: ", DISPUTE);
  }

  @Test
  void theDataOfAnotherClusterIsNotStored() throws IOException {
    folder.backUp(new Disputed(sent -> sent.setClusterLife(8), sent -> {}));

    assertThat(folder.remarks).contains("skipped n1: it sent the data of another cluster");
  }

  private record Disputed(Consumer<BackupContents.Builder> n1, Consumer<BackupContents.Builder> n2)
      implements Sources {
    static void diverge(BackupContents.Builder sent) {
      sent.setHash(ByteString.copyFrom(new byte[32]));
    }

    @Override
    public List<Node> members() throws IOException {
      NodeStatus.Builder status = cluster.at(110).members().get(0).status().toBuilder();
      status.addProblemsBuilder().setCause("disputed").setDetail(DISPUTE);
      return List.of(
          new Node("n2", status.setNodeId("n2").setRole(Role.FOLLOWER).build()),
          new Node("n1", status.setNodeId("n1").setRole(Role.LEADER).build()));
    }

    @Override
    public void logIn() {}

    @Override
    public Iterator<BackupPart> backup(Node node, BackupRequest request) {
      List<BackupPart> parts = Lists.newArrayList(cluster.at(110).backup(node, request));
      BackupPart.Builder first = parts.get(0).toBuilder();
      String id = node.status().getNodeId();
      (id.equals("n1") ? n1 : n2).accept(first.getContentsBuilder().setNodeId(id));
      parts.set(0, first.build());
      return parts.iterator();
    }
  }
}
