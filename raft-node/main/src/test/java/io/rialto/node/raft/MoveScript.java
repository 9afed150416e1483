package io.rialto.node.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.Moves;
import io.rialto.node.raft.apply.EntryEncoder;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * A member's move of storage format 10. It changes no row, so only a node's directory shows it: in
 * its log, and in the file {@code addresses}. The assertions also run against frozen fixtures, so
 * the values here must not change.
 */
final class MoveScript {
  private static final Member MOVED = Member.parseAll("n2=127.0.0.1:2/127.0.0.1:3").get(0);

  private MoveScript() {}

  /** Has the node store its addresses from now on, as a started program does. */
  static void storeIn(Path directory, InProcessCluster node) throws IOException {
    movesOf(node).open(directory, Set.of());
  }

  static void append(InProcessCluster node, long nowMillis) throws Exception {
    Entry tick = new Entry(0, 0, InProcessCluster.LONE_ID, nowMillis, List.of(), List.of());
    LogEntry.Builder entry = EntryEncoder.encode(tick, 10).toBuilder();
    entry
        .addMovesBuilder()
        .setMember(MOVED.toProto())
        .setClusterId(InProcessCluster.LONE_CLUSTER)
        .setClusterLife(1)
        .setNeedsFloor(true);
    node.submit(entry.build()).get(InProcessCluster.PATIENCE.toSeconds(), SECONDS);
  }

  static void assertStored(Path directory) throws IOException {
    Moves moves = new Membership(InProcessCluster.LONE_CLUSTER, MOVED.id(), List.of(MOVED)).moves();
    moves.open(directory, Set.of());
    assertKnown(moves);
  }

  /** For a node that has replayed the entry, and has not read the file. */
  static void assertReplayed(InProcessCluster node) {
    assertKnown(movesOf(node));
  }

  private static void assertKnown(Moves moves) {
    assertThat(moves.addressOf(MOVED.id())).contains(MOVED);
    assertThat(moves.lacksFloor(MOVED.id())).isTrue();
    assertThat(moves.home().map(Member::id)).contains(InProcessCluster.LONE_ID);
  }

  private static Moves movesOf(InProcessCluster node) {
    return node.membershipOf(InProcessCluster.LONE_ID).moves();
  }
}
