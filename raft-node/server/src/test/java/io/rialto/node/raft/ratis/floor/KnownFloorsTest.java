package io.rialto.node.raft.ratis.floor;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.cluster.NodeFloor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("P1")
class KnownFloorsTest {
  @TempDir private Path group;

  private static NodeFloor floor(String id, String address, long term, long index) {
    return NodeFloor.newBuilder()
        .setNodeId(id)
        .setRaftEndpoint(address)
        .setTerm(term)
        .setLogIndex(index)
        .build();
  }

  private List<NodeFloor> stored() throws IOException {
    return KnownFloors.decode(new KnownFloors(group).encoded());
  }

  @Test
  void eachIdAndAddressKeepsItsLatestFloor() throws IOException {
    KnownFloors known = new KnownFloors(group);
    known.add(List.of(floor("n1", "a:1", 3, 5), floor("n1", "b:1", 1, 1)));
    known.add(List.of(floor("n1", "a:1", 2, 9)));

    assertThat(stored()).containsExactly(floor("n1", "a:1", 3, 5), floor("n1", "b:1", 1, 1));
    assertThat(known.isNews(floor("n1", "a:1", 3, 5))).isFalse();
    assertThat(known.isNews(floor("n1", "a:1", 3, 6))).isTrue();
  }

  @Test
  void beyondTheLimitTheOldestIsDropped() throws IOException {
    new KnownFloors(group)
        .add(
            IntStream.rangeClosed(0, KnownFloors.KNOWN_FLOORS_MAX)
                .mapToObj(n -> floor("n" + n, "a:1", 1, n))
                .toList());

    assertThat(stored())
        .hasSize(KnownFloors.KNOWN_FLOORS_MAX)
        .doesNotContain(floor("n0", "a:1", 1, 0));
  }

  @Test
  void noFlippedBitAndNoTruncationYieldsAFloor() throws IOException {
    KnownFloors known = new KnownFloors(group);
    known.add(List.of(floor("n1", "a:1", 3, 5)));
    Path file = known.file().path();
    byte[] intact = Files.readAllBytes(file);

    for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
      BitSet flipped = BitSet.valueOf(intact);
      flipped.flip(bit);
      Files.write(file, flipped.toByteArray());
      assertThat(stored()).isEmpty();
    }
    for (int length = 0; length < intact.length; length++) {
      Files.write(file, Arrays.copyOf(intact, length));
      assertThat(stored()).isEmpty();
    }
  }
}
