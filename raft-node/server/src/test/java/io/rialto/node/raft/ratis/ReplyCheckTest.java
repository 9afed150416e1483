package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("P1")
class ReplyCheckTest {
  private static final TermIndex ENTRY = TermIndex.valueOf(1, 5);
  private static final TermIndex BEHIND = TermIndex.valueOf(1, 4);

  private final ReplyCheck check = new ReplyCheck(ENTRY::getIndex, (code, reason, cause) -> {});

  @Test
  void anEntryBeyondTheFsyncIsNotAcknowledged() {
    assertThat(check.acknowledge(1, ENTRY)).isEmpty();
    assertThat(check.acknowledge(1, TermIndex.valueOf(1, 6)))
        .get()
        .asString()
        .contains("before its fsync");
  }

  @Test
  void aTermHasOneVote() {
    assertThat(vote("n2", 2, ENTRY)).isEmpty();
    assertThat(vote("n2", 2, ENTRY)).isEmpty();
    assertThat(vote("n3", 2, ENTRY)).get().asString().contains("n2 and n3");
    assertThat(vote("n3", 3, ENTRY)).isEmpty();
  }

  @Test
  void noVoteGoesToALogBehindAnAcknowledgedEntry() {
    check.acknowledge(1, ENTRY);
    check.acknowledge(1, BEHIND);

    assertThat(vote("n3", 2, BEHIND)).isPresent();
  }

  @Test
  void noEntryOfAnEarlierTermIsAcknowledgedAfterAVoteAgainstIt() {
    vote("n3", 2, BEHIND);

    assertThat(check.acknowledge(1, ENTRY)).isPresent();
    assertThat(check.acknowledge(2, TermIndex.valueOf(2, 5))).isEmpty();
  }

  @Test
  void aLaterLeadersTruncationEndsWhatWasOwedToEarlierOnes() {
    check.acknowledge(1, ENTRY);

    check.truncating(2);

    assertThat(check.acknowledge(1, TermIndex.valueOf(1, 6))).isEmpty();
    assertThat(vote("n3", 3, BEHIND)).isEmpty();
  }

  private Optional<String> vote(String candidate, long term, TermIndex last) {
    return check.grant(
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(
                RaftRpcRequestProto.newBuilder().setRequestorId(ByteString.copyFromUtf8(candidate)))
            .setCandidateTerm(term)
            .setCandidateLastEntry(last.toProto())
            .build());
  }
}
