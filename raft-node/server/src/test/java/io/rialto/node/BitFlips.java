package io.rialto.node;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Flips bits of a file in place, so that its hard links see them, and only one at a time. */
public final class BitFlips {
  private static final long SEED = Long.getLong("rialto.seed", 1);

  private BitFlips() {}

  /** Looks at the damaged file. */
  @FunctionalInterface
  public interface Check {
    boolean passes() throws IOException;
  }

  /**
   * Flips a random bit in each of {@code count} equal parts of a range of bytes, or each bit of a
   * shorter range. Returns the flips that failed the check.
   */
  public static List<String> failing(Path file, long from, long to, int count, Check check)
      throws IOException {
    Random random = new Random(SEED);
    List<String> failed = new ArrayList<>();
    long bits = (to - from) * Byte.SIZE;
    long parts = Math.min(count, bits);
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      for (long part = 0; part < parts; part++) {
        long chosen = random.nextLong(bits * part / parts, bits * (part + 1) / parts);
        long offset = from + chosen / Byte.SIZE;
        int bit = (int) (chosen % Byte.SIZE);
        flip(bytes, offset, bit);
        if (!check.passes()) {
          failed.add(
              "%s, byte %d of %d, bit %d, seed %d"
                  .formatted(file.getFileName(), offset, bytes.length(), bit, SEED));
        }
        flip(bytes, offset, bit);
      }
    }
    return failed;
  }

  private static void flip(RandomAccessFile bytes, long offset, int bit) throws IOException {
    bytes.seek(offset);
    int flipped = bytes.read() ^ (1 << bit);
    bytes.seek(offset);
    bytes.write(flipped);
  }
}
