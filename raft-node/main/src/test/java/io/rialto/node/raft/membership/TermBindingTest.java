package io.rialto.node.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.member.Member;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.NotReplicatedException;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a leader has checked in one term does not reach its log in a later one, before which another
 * leader could have admitted an old node or raised the storage format.
 */
class TermBindingTest {
  private static final String REFUSAL = "there has been an election meanwhile";

  private final Member newcomer = InProcessCluster.member("n9");
  private InProcessCluster cluster;
  private RaftNode leader;
  private long checkedTerm;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster =
        InProcessCluster.lone(
            directory, RaftSettings.standard(), new HostedTrading(MachineLimits.standard()));
    cluster.add("alice", "first");
    leader = cluster.only();
    checkedTerm = leader.machine().leadership().term();
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.halts()).isEmpty();
  }

  @Test
  void anEntryOfAnEarlierTermIsNotAppendedAndTheLeaderStays() {
    LogEntry entry = InProcessCluster.addition(leader, "alice", "second");
    long term = electAgain();
    long last = leader.machine().lastLogIndex();

    assertThat(leader.machine().submit(entry, checkedTerm))
        .failsWithin(InProcessCluster.PATIENCE)
        .withThrowableOfType(ExecutionException.class)
        .havingCause()
        .withMessageContaining(REFUSAL)
        .isInstanceOfSatisfying(
            NotReplicatedException.class, e -> assertThat(e.mayStillApply()).isFalse());

    assertThat(leader.machine().submit(entry, term).join().index()).isEqualTo(last + 1);
  }

  @Test
  void aLearnerWhoseTrialBeganInAnEarlierTermIsNotAdded() throws IOException {
    CompletableFuture<Void> trial = new CompletableFuture<>();
    var admitted = leader.members().admit(newcomer, 0, () -> trial);

    electAgain();
    trial.complete(null);

    assertRefused(admitted);
  }

  @Test
  void aReadReplicaWhoseTrialBeganInAnEarlierTermIsNotAdded() throws IOException {
    CompletableFuture<Void> trial = new CompletableFuture<>();
    var added = leader.replicas().add(newcomer, () -> trial);

    electAgain();
    trial.complete(null);

    assertRefused(added);
  }

  @Test
  void aPromotionThatBeganInAnEarlierTermGivesNoVote() throws IOException {
    electAgain();

    assertRefused(leader.members().letVote(checkedTerm, newcomer));
  }

  private void assertRefused(CompletableFuture<?> change) throws IOException {
    assertThatThrownBy(change::join).hasMessageContaining(REFUSAL);
    RaftConfiguration members = InProcessCluster.division(leader).getRaftConf();
    assertThat(members.getAllPeers(RaftPeerRole.FOLLOWER)).hasSize(1);
    assertThat(members.getAllPeers(RaftPeerRole.LISTENER)).isEmpty();
    assertThat(cluster.add("alice", "afterwards").index()).isPositive();
  }

  private long electAgain() {
    leader.leader().stepDown();
    return await()
        .atMost(InProcessCluster.PATIENCE)
        .until(leader.machine()::leadership, now -> now.leading() && now.term() > checkedTerm)
        .term();
  }
}
