package io.rialto.node.raft.ratis.floor;

import static io.rialto.node.raft.ratis.filter.StampedRequests.node;
import static io.rialto.node.raft.ratis.filter.StampedRequests.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.files.DurableFiles;
import io.rialto.node.member.Member;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.proto.cluster.NodeFloor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("P1")
class FloorGossipTest {
  private static final Member SELF = Member.parseAll("n2=h:1/h:2").get(0);

  @TempDir private Path directory;

  @Test
  void aNodeWhoseFileIsDamagedStartsWithTheFloorOfALostTail() throws IOException {
    DurableFiles.write(new KnownFloors(directory).file().path(), "garbled");

    try (VoteFloor votes = new VoteFloor(directory, null, null)) {
      FloorGossip gossip =
          new FloorGossip(directory, SELF, List::of, votes, null, request -> false, null);
      votes.open(Optional.empty(), 5);

      assertThat(votes.floor()).contains(TermIndex.valueOf(5, Long.MAX_VALUE));
      assertThat(directory.resolve("LOG_INCOMPLETE"))
          .content()
          .contains(gossip.file().path().toString());
    }
  }

  @ParameterizedTest
  @CsvSource({"own, true", "recovered, false"})
  void onlyTheFloorsOfTheOwnClusterAreStored(String cluster, boolean isStored) throws IOException {
    KnownFloors sent = new KnownFloors(directory.resolve("sender"));
    sent.add(List.of(NodeFloor.newBuilder().setNodeId("n3").setTerm(7).setLogIndex(9).build()));
    RequestVoteRequestProto.Builder vote = RequestVoteRequestProto.newBuilder();
    vote.getServerRequestBuilder()
        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(StoredReplica.groupId(cluster)));
    Path group = StoredReplica.group(directory, "own");
    FloorGossip gossip = new FloorGossip(group, SELF, List::of, null, null, request -> false, null);

    assertThat(gossip.refusal(FloorGossip.with(sent.encoded(), vote.build()))).isEmpty();

    assertThat(new KnownFloors(group).encoded().equals(sent.encoded())).isEqualTo(isStored);
  }

  @ParameterizedTest
  @CsvSource({"7, n4, 0, false", "0, n4, 7, false", "7, n4, 7, true", "7, n2, 0, true"})
  void anOutsidersFloorsAreStoredOnlyIfItIsShownToBeOfThisCluster(
      long own, String sender, long other, boolean isStored) throws IOException {
    KnownFloors floors = new KnownFloors(directory.resolve("sender"));
    floors.add(List.of(NodeFloor.newBuilder().setNodeId("n3").setTerm(7).setLogIndex(9).build()));
    Path group = StoredReplica.group(directory, "rialto");
    Member self = Member.parseAll("n1=h:1/h:2").get(0);
    FloorGossip gossip =
        new FloorGossip(group, self, List::of, null, null, node(own)::mayBeLeftOver, null);
    Message vote = sent(RequestVoteRequestProto.getDefaultInstance(), sender, other);

    assertThat(gossip.refusal(FloorGossip.with(floors.encoded(), vote))).isEmpty();

    assertThat(new KnownFloors(group).encoded().equals(floors.encoded())).isEqualTo(isStored);
  }
}
