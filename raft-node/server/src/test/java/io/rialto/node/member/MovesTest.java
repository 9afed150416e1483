package io.rialto.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Incarnation;
import io.rialto.proto.cluster.MemberMove;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node remembers of moves, and which addresses it then uses. */
class MovesTest {
  private static final List<Member> FIRST = Member.parseAll("n1=a:1/a:2,n2=b:1/b:2");
  private static final Member AT_C = Member.parseReachable("n2", "c:1/c:2");
  private static final Member AT_D = Member.parseReachable("n2", "d:1/d:2");

  @TempDir private Path directory;

  private Membership start(String clusterId, String... overridden) throws IOException {
    Membership membership = new Membership(clusterId, "n1", FIRST);
    membership.moves().open(directory, Set.of(overridden));
    return membership;
  }

  private static MemberMove move(Member member, long index) {
    return MemberMove.newBuilder()
        .setMember(member.toProto())
        .setClusterId("test")
        .setClusterLife(7)
        .setLogIndex(index)
        .setNeedsFloor(true)
        .build();
  }

  @Test
  void theLatestMoveOverridesTheOptionsAndTheLogAfterARestart() throws IOException {
    start("test").moves().learn(List.of(move(AT_D, 20), move(AT_C, 10)));

    Membership restarted = start("test");
    restarted.moves().learn(List.of(move(AT_C, 10)));
    restarted.become(FIRST);

    assertThat(restarted.others()).containsExactly(AT_D);
    assertThat(restarted.endpoints()).containsEntry("n2", "d:2");
    assertThat(restarted.hosts()).contains("d");
  }

  @Test
  void anOverriddenMoveIsKeptButNotUsed() throws IOException {
    Membership overriding = start("test", "n1", "n2");
    overriding.moves().learn(List.of(move(AT_C, 10)));

    assertThat(overriding.members()).isEqualTo(FIRST);
    assertThat(start("test").others()).containsExactly(AT_C);
  }

  @Test
  void theMovesOfAnotherClusterOrIncarnationDoNotCount() throws IOException {
    start("test").moves().learn(List.of(move(AT_C, 10)));

    Membership restored = start("restored");
    restored.moves().learn(List.of(move(AT_D, 20)));
    Membership later = start("test");
    later.cluster().adopt(new Incarnation(8, 1));

    assertThat(restored.members()).isEqualTo(FIRST);
    assertThat(later.moves().all()).isEmpty();
  }

  @Test
  void theIdOfAMovedMemberStaysTakenAfterItsRemoval() throws IOException {
    Member removed = Member.parseReachable("n3", "c:1/c:2");
    start("test").moves().learn(List.of(move(removed, 10)));

    assertThat(start("test").formerIds()).containsExactly("n3");
  }

  @Test
  void aMoveAsksForAFloorUntilTheDirectoryHasSettled() throws IOException {
    Member moved = Member.parseReachable("n1", "c:1/c:2");
    Moves moves = start("test").moves();
    moves.learn(List.of(move(moved, 10)));
    moves.settleIfNew(moved);
    assertThat(start("test").moves().lacksFloor("n1")).isTrue();

    moves.settle(moved);

    assertThat(start("test").moves().lacksFloor("n1")).isFalse();
  }

  @Test
  void aLostFileCountsAsDamaged() throws IOException {
    assertThat(start("test").moves().wasDamaged()).isFalse();
    start("test").moves().learn(List.of(move(AT_C, 10)));

    Files.delete(DataFile.ADDRESSES.in(directory));

    assertThat(start("test").moves().wasDamaged()).isTrue();
  }

  @Test
  void everyFlippedBitAndEveryCutIsFoundUntilTheDirectoryHasSettled() throws IOException {
    start("test").moves().learn(List.of(move(AT_C, 10)));
    Path file = DataFile.ADDRESSES.in(directory);
    byte[] intact = Files.readAllBytes(file);
    for (int bit = 0; bit < 8 * intact.length; bit++) {
      byte[] damaged = intact.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      Files.write(file, damaged);
      assertThat(start("test").moves().wasDamaged()).isTrue();
      Files.write(file, Arrays.copyOf(intact, bit / 8));
      assertThat(start("test").moves().wasDamaged()).isTrue();
    }

    start("test").moves().learn(List.of(move(AT_D, 20)));
    Moves again = start("test").moves();
    assertThat(again.wasDamaged()).isTrue();
    again.settle(FIRST.get(0));
    assertThat(start("test").moves().wasDamaged()).isFalse();
  }
}
