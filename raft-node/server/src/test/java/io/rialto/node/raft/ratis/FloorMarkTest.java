package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.ops.Floor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  @Test
  void aGarbledOrCutFileStillRestrictsTheNode() throws IOException {
    new FloorMark(Optional.empty(), Optional.of(Floor.at(3, 70))).write(directory);
    Path file = directory.resolve("LOG_INCOMPLETE");
    byte[] whole = Files.readAllBytes(file);
    Random random = new Random(SEED);
    for (int length = 0; length <= whole.length; length++) {
      byte[] damaged = Arrays.copyOf(whole, length);
      if (length > 0 && random.nextBoolean()) {
        damaged[random.nextInt(length)] = (byte) random.nextInt(256);
      }
      Files.write(file, damaged);

      FloorMark read = FloorMark.read(directory);
      assertThat(read.floor().isPresent() || read.lostTail().isPresent())
          .as("seed %d, length %d", SEED, length)
          .isTrue();
    }
  }
}
