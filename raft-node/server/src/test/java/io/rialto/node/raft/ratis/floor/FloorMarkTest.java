package io.rialto.node.raft.ratis.floor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.node.directory.Floor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("P1")
class FloorMarkTest {
  private static final long SEED = 80;

  @TempDir Path directory;

  @Test
  void withoutAFileThereIsNoFloor() throws IOException {
    assertThat(FloorMark.read(directory))
        .isEqualTo(new FloorMark(Optional.empty(), Optional.empty()));
  }

  @Test
  void whatIsWrittenIsRead() throws IOException {
    Random random = new Random(SEED);
    for (int round = 0; round < 20; round++) {
      Floor floor = new Floor(random.nextInt(100), random.nextLong(1L << 59), random.nextInt(100));
      Optional<String> lostTail =
          Optional.of("the log is torn").filter(any -> random.nextBoolean());

      new FloorMark(lostTail, Optional.of(floor)).write(directory);

      FloorMark read = FloorMark.read(directory);
      assertThat(read.floor()).as("seed %d", SEED).contains(floor);
      assertThat(read.lostTail().isPresent()).isEqualTo(lostTail.isPresent());
    }
  }

  @Test
  void theMarkOfTheReleaseIsALostTail() throws IOException {
    String text = "2026-12-31T10:00:00.5Z the log is torn after entry 7";
    Files.writeString(directory.resolve("LOG_INCOMPLETE"), text + "\n");

    assertThat(FloorMark.read(directory))
        .isEqualTo(new FloorMark(Optional.of(text), Optional.empty()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noFlippedBitChangesTheFloorOrHidesALostTail(boolean hasLostTail) throws IOException {
    Floor floor = new Floor(3, 70, 4);
    new FloorMark(Optional.of("torn").filter(any -> hasLostTail), Optional.of(floor))
        .write(directory);
    Path file = directory.resolve("LOG_INCOMPLETE");
    byte[] whole = Files.readAllBytes(file);
    for (int bit = 0; bit < whole.length * 8; bit++) {
      byte[] damaged = whole.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      Files.write(file, damaged, StandardOpenOption.WRITE);
      try {
        FloorMark read = FloorMark.read(directory);
        assertThat(read.floor()).as("bit %d", bit).contains(floor);
        assertThat(read.lostTail().isPresent() || !hasLostTail).as("bit %d", bit).isTrue();
      } catch (IOException refused) {
        assertThat(refused).hasMessageContaining("LOG_INCOMPLETE is damaged");
      }
    }
  }

  @Test
  void aCutFileIsRefusedOrCountsAsALostTail() throws IOException {
    new FloorMark(Optional.empty(), Optional.of(Floor.at(31, 70))).write(directory);
    Path file = directory.resolve("LOG_INCOMPLETE");
    String whole = Files.readString(file).strip();
    for (int length = 0; length < whole.length(); length++) {
      Files.writeString(file, whole.substring(0, length));
      if (length > whole.indexOf("31, and")) {
        assertThatThrownBy(() -> FloorMark.read(directory)).hasMessageContaining("is damaged");
      } else {
        assertThat(FloorMark.read(directory).lostTail()).as("length %d", length).isPresent();
      }
    }
  }
}
