package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node listens at the address of another. */
@Tag("P1")
@Tag("full")
class AddresseeScenariosTest extends Scenario {

  private static RaftRpcRequestProto forAnother(RaftRpcRequestProto header) {
    return header.toBuilder().setReplyId(ByteString.copyFromUtf8("n5")).build();
  }

  @Test
  void aNodeRefusesEveryRequestForAnother() {
    replicate(leader, 0, 5);
    var append = leader.append(6, 7).toBuilder();
    append.setServerRequest(forAnother(append.getServerRequest()));
    var chunks =
        leader.snapshot(10).stream()
            .map(
                chunk ->
                    chunk.toBuilder()
                        .setServerRequest(forAnother(chunk.getServerRequest()))
                        .build())
            .toList();
    var transfer = leader.transferLeadership(5).toBuilder();
    transfer.setServerRequest(forAnother(transfer.getServerRequest()));
    var vote = ScriptedPeers.voteRequest("n2", 2, leader.at(30)).toBuilder();
    vote.setServerRequest(forAnother(vote.getServerRequest()));

    assertThat(
            List.of(
                peers.send(append.build()),
                peers.send(chunks),
                peers.send(transfer.build()),
                peers.send(vote.build())))
        .noneMatch(peers::succeeds);

    assertThat(node.durable().last()).isEqualTo(leader.at(5));
    assertThat(node.durable().term()).isOne();
    replicate(leader, 6, 7);
  }

  @Test
  void aLeaderCountsNoAcknowledgementFromAnother() {
    leadFollowersThatSignAs(addressee -> "n5");

    assertThat(trace.awaitAtMost(TOO_EARLY.multipliedBy(3), this::hasCommitted)).isFalse();
  }

  @Test
  void aLeaderCountsTheSameAcknowledgementFromTheAddressee() {
    leadFollowersThatSignAs(addressee -> addressee);

    trace.await("n1 commits", this::hasCommitted);
  }

  private void leadFollowersThatSignAs(UnaryOperator<String> id) {
    replicate(leader, 0, 1);
    peers.acknowledgeAs(id);
    assertThat(peers.succeeds(peers.send(leader.transferLeadership(1)))).isTrue();
    peers.awaitVoteRequests();
    peers.grantVotes();
    trace.await("both acknowledge its first entry", () -> peers.acknowledgements() >= 2);
  }

  private boolean hasCommitted() {
    return node.server().getRaftLog().getLastCommittedIndex() >= 2;
  }
}
