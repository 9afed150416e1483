package io.rialto.chaos.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A seed that its parser refuses would leave the fuzzer at the first check. */
class FuzzSeedsTest {

  @ParameterizedTest
  @FieldSource("io.rialto.chaos.fuzz.FuzzTargets#NAMES")
  void aTargetAcceptsItsSeeds(String name, @TempDir Path directory) throws IOException {
    try (FuzzTarget target = FuzzTargets.open(name, directory)) {
      List<byte[]> seeds = target.seeds();
      assertFalse(seeds.isEmpty());
      for (byte[] seed : seeds) {
        assertTrue(FuzzTargets.run(target, seed), () -> "refused: " + new String(seed, UTF_8));
      }
    }
  }
}
