package io.rialto.node.raft.safety;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the seeded searches on fixed seeds, or with {@code -Drialto.raft.seconds=N} on new ones for
 * that long each. chaos/raft-search/README.md has the other properties.
 */
@Isolated
@Tag("P1")
@Timeout(value = 7, unit = TimeUnit.DAYS)
@Tag("full")
@Tag("search")
@EnabledOnOs(OS.LINUX)
class RaftSearchTest {
  @Test
  void oneNode() throws IOException {
    new SeedRunner("oneNode", false, FollowerSearch::run)
        .run(
            Map.of(
                1L,
                RareState.VOTE_DURING_SNAPSHOT_INSTALL,
                2L,
                RareState.START_WITH_LOG_BEHIND_SNAPSHOT,
                3L,
                RareState.REQUEST_REPEATED_AFTER_KILL,
                4L,
                RareState.APPEND_BEHIND_STALLED_WRITE),
            RareState.ofOneNode());
  }

  @Test
  @Tag("P2")
  @Tag("P4")
  void clusters() throws IOException {
    new SeedRunner("clusters", true, ClusterSearch::run)
        .run(
            Map.of(
                167948L,
                RareState.LEAVING_VOTER_OUTLIVES_LEADER,
                1798790286666L,
                RareState.EMPTY_LOG_DECIDES_ELECTION,
                1798786987072L,
                RareState.OUTDATED_CANDIDATE_ASKS_REBUILT_NODE,
                1798786987090L,
                RareState.OLDER_DIRECTORY_FOUND,
                1798786987097L,
                RareState.PARTIAL_LOG_NAMES_ONE_VOTER,
                1798786987111L,
                RareState.JOIN_AT_A_MEMBERS_ADDRESS),
            RareState.ofClusters());
  }

  @Test
  void moves() throws IOException {
    new SeedRunner("moves", true, ClusterSearch::runWithMoves)
        .run(
            Map.of(
                1799104329379L,
                RareState.READ_REPLICA_MOVED,
                1799104329381L,
                RareState.LEADER_LOST_DURING_MOVE,
                1799117275507L,
                RareState.SOLE_VOTER_MOVED,
                1799104674240L,
                RareState.RENUMBERING),
            RareState.ofMoves());
  }
}
