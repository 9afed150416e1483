package io.rialto.node.raft.ratis.floor;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.directory.DataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("P1")
class LogEndTest {
  @TempDir Path group;

  @Test
  void theRecordOfTheEndIsReadBackExactlyOrNotAtAll() throws IOException {
    Path file = group.resolve("tmp").resolve(DataFile.LOG_END.fileName());
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      long index = random.nextLong(-1, 1L << random.nextInt(62));
      try (LogEnd end = new LogEnd(group, random::nextBoolean)) {
        end.open(index);
        assertThat(end.read()).as("seed %d", seed).hasValue(index);
        byte[] bytes = Files.readAllBytes(file);
        bytes[random.nextInt(bytes.length)] ^= (byte) random.nextInt(1, 256);
        Files.write(file, random.nextBoolean() ? bytes : Arrays.copyOf(bytes, random.nextInt(20)));
        assertThat(end.read()).as("seed %d", seed).hasValue(LogEnd.UNKNOWN);
      }
    }
  }
}
