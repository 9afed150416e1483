package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.node.raft.InProcessCluster;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader of term 2 lacks entries 4 and 5, which the leader of term 3 commits. */
class InvariantsTest {
  private static final AppendEntriesReplyProto SUCCESS =
      AppendEntriesReplyProto.newBuilder()
          .setServerReply(RaftRpcReplyProto.newBuilder().setSuccess(true))
          .build();

  private final Trace trace = new Trace();
  private final Invariants invariants = new Invariants(trace, false);
  private final ScriptedLeader first =
      new ScriptedLeader(
              1,
              List.of(),
              Stream.of("n1", "n2", "n3").map(InProcessCluster::member).toList(),
              Map.of())
          .writeUpTo(5);
  private final ScriptedLeader second = first.successor(2, 3);
  private final ScriptedLeader third = first.successor(3, 5);

  @Test
  void aTruncationThatIsOverExcusesNoFurtherLoss() {
    replicate(first, 0, 5);
    replicate(second, 4, 4);
    third.commitIndex = 6;
    invariants.request("n1", third.append(4, 5));
    sync(third, 3);
    sync(third, 5);

    assertThatLosingEntriesIsReported();
  }

  @Test
  void aLateRequestOfADeposedLeaderExcusesNoLoss() {
    third.commitIndex = 6;
    replicate(first, 0, 5);
    invariants.request("n1", third.append(4, 5));
    sync(third, 5);
    invariants.request("n1", second.append(4, 4));

    assertThatLosingEntriesIsReported();
  }

  /** Entry 4 takes the voters from three to n1 alone, and only n1 has entry 5. */
  @ParameterizedTest
  @CsvSource({"4, false", "3, true"})
  void theNewVotersCommitAloneOnlyBehindACommittedJointConfiguration(
      int lastOfN2, boolean isViolation) {
    RaftConfigurationProto before = first.log.get(0).getConfigurationEntry();
    RaftConfigurationProto joint =
        RaftConfigurationProto.newBuilder()
            .addPeers(before.getPeers(0))
            .addAllOldPeers(before.getPeersList())
            .build();
    first.log.set(4, first.log.get(4).toBuilder().setConfigurationEntry(joint).build());
    Invariants ofCluster = new Invariants(trace, true);
    ofCluster.synced("n1", diskOf(first, 5));
    ofCluster.synced("n2", diskOf(first, lastOfN2));

    ofCluster.committed(first.at(5));

    assertThat(trace.hasViolation()).isEqualTo(isViolation);
  }

  private void assertThatLosingEntriesIsReported() {
    trace.check();
    sync(third, 3);
    assertThatThrownBy(trace::check).hasMessageContaining("drops the committed (t:1, i:4)");
  }

  private void replicate(ScriptedLeader leader, int from, int to) {
    AppendEntriesRequestProto append = leader.append(from, to);
    invariants.request("n1", append);
    sync(leader, to);
    invariants.reply("n1", append, SUCCESS);
  }

  private void sync(ScriptedLeader leader, int last) {
    invariants.synced("n1", diskOf(leader, last));
  }

  private static DurableState diskOf(ScriptedLeader leader, int last) {
    NavigableMap<Long, LogEntryProto> log = new TreeMap<>();
    leader.log.subList(0, last + 1).forEach(entry -> log.put(entry.getIndex(), entry));
    return new DurableState(
        leader.term,
        "",
        log,
        TermIndex.INITIAL_VALUE,
        LogEntryProto.getDefaultInstance(),
        List.of());
  }
}
