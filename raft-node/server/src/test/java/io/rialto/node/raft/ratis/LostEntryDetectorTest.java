package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.junit.jupiter.api.Test;

class LostEntryDetectorTest {
  private final LostEntryDetector detector = new LostEntryDetector();
  private long calls;

  private long send(long previousIndex, long matchIndex) {
    AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder();
    request.getServerRequestBuilder().setCallId(++calls);
    request.getPreviousLogBuilder().setTerm(1).setIndex(previousIndex);
    detector.sending(request.build(), matchIndex);
    return calls;
  }

  private boolean reportsRefusal(long callId, long nextIndex, long commitIndex) {
    AppendEntriesReplyProto.Builder reply =
        AppendEntriesReplyProto.newBuilder()
            .setResult(AppendResult.INCONSISTENCY)
            .setNextIndex(nextIndex)
            .setFollowerCommit(commitIndex);
    reply.getServerReplyBuilder().setCallId(callId);
    return detector.showsNewLoss(reply.build());
  }

  @Test
  void eachLossIsReportedOnce() {
    assertThat(reportsRefusal(send(20, 20), 0, -1)).isTrue();
    assertThat(reportsRefusal(send(21, 20), 0, -1)).isFalse();
    assertThat(reportsRefusal(send(15, 20), 10, 9)).as("while it catches up").isFalse();
    assertThat(reportsRefusal(send(30, 30), 30, 9)).as("its last entry, later").isTrue();
  }

  @Test
  void aRefusalThatAcknowledgementsHaveOvertakenIsNoLoss() {
    long overtaken = send(15, 10);
    for (int later = 0; later < 1000; later++) {
      send(20, 20);
      assertThat(reportsRefusal(overtaken, 11, 5)).isFalse();
    }
  }

  @Test
  void aRefusalOfWhatIsCommittedOrPurgedIsNoLoss() {
    assertThat(reportsRefusal(send(10, 20), 16, 15)).isFalse();
    assertThat(reportsRefusal(send(10, 20), 10, 15)).isFalse();
  }
}
