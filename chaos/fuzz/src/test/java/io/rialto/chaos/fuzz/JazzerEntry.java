package io.rialto.chaos.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The methods that Jazzer calls by name. All files go into the working directory. */
public final class JazzerEntry {
  private static FuzzTarget target;

  private JazzerEntry() {}

  /** Opens the target that the first argument names, and adds its seeds to the corpus. */
  public static void fuzzerInitialize(String[] arguments) throws IOException {
    target = FuzzTargets.open(arguments[0], Files.createTempDirectory(Path.of(""), "scratch"));
    Path corpus = Files.createDirectories(Path.of("corpus"));
    List<byte[]> seeds = target.seeds();
    for (int i = 0; i < seeds.size(); i++) {
      Files.write(corpus.resolve("seed-" + i), seeds.get(i));
      // Instrumenting the parser's classes takes so long that the fuzzer could report a hang.
      target.accepts(seeds.get(i));
    }
  }

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    FuzzTargets.run(target, input);
  }

  public static void fuzzerTearDown() {
    target.close();
  }
}
