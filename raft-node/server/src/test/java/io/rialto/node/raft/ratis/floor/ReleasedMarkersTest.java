package io.rialto.node.raft.ratis.floor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.rialto.node.ReleasedData;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.directory.Floor;
import io.rialto.proto.cluster.NodeFloor;
import io.rialto.ratis.StoredConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The small files that a node of 0.3.0 keeps beside its log still mean the same. */
@Tag("P3")
class ReleasedMarkersTest {
  @TempDir Path directory;

  private Path group;

  @BeforeEach
  void unpack() throws IOException {
    ReleasedData.unpackMarkers(directory);
    group = directory.resolve("raft/group");
  }

  @Test
  void anIncompleteLogHasItsFloorAndItsLostTail() throws IOException {
    FloorMark mark = FloorMark.read(directory);

    assertThat(mark.floor()).contains(new Floor(3, 70, 4));
    assertThat(mark.lostTail().orElseThrow()).endsWith("the log is torn after entry 7");
  }

  @Test
  void announcedFloorsAreKnown() throws IOException {
    assertThat(KnownFloors.decode(new KnownFloors(group).encoded()))
        .extracting(NodeFloor::getNodeId, NodeFloor::getRaftEndpoint, KnownFloors::entry)
        .containsExactly(
            tuple("n1", "a:1", TermIndex.valueOf(3, 70)),
            tuple("n2", "b:1", TermIndex.valueOf(2, 9)));
  }

  @Test
  void aLostMembershipChangeNamesItsVoters() throws IOException {
    ChangeRecords records = new ChangeRecords(group, new StoredConfiguration());
    records.open();

    assertThat(records.votersAfter(TermIndex.valueOf(3, 70)))
        .extracting(RaftPeer::getAddress)
        .containsExactly("a:1", "b:1");
    assertThat(records.votersAfter(TermIndex.valueOf(3, 71))).isEmpty();
  }

  @Test
  void markersThatCountByTheirPresenceAreFound() throws IOException {
    assertThat(DirectoryMark.joining(directory).reason()).contains("never held a log");
    assertThat(DirectoryMark.copied(directory).reason()).contains("the leader's snapshot");
    assertThat(DirectoryMark.ofCopiedCluster(directory).reason()).endsWith("locks/n1");
  }
}
