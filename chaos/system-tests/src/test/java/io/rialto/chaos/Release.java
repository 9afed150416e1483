package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.common.collect.Lists;
import io.rialto.admin.cluster.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The programs of the release in {@code .ci/release}, built from Git history. A test is skipped if
 * the history lacks it.
 */
public final class Release {
  private static final int EXIT_NO_HISTORY = 3;

  private Release() {}

  /** The servers and the bookstore. */
  public static Programs servers() throws IOException, InterruptedException {
    return Programs.below(build().resolve(commit()));
  }

  /** The launcher, with every program beside it. */
  public static Path launcher() throws IOException, InterruptedException {
    return build("--whole").resolve(commit() + "-whole/rialto");
  }

  /** Its commit in Git. */
  public static String commit() throws IOException {
    return Files.readString(BuiltPrograms.root().resolve(".ci/release")).split(" ", 2)[0];
  }

  private static Path build(String... options) throws IOException, InterruptedException {
    Path root = BuiltPrograms.root();
    Process build =
        new ProcessBuilder(Lists.asList(root.resolve(".ci/build-release").toString(), options))
            .redirectErrorStream(true)
            .start();
    String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assumeFalse(build.waitFor() == EXIT_NO_HISTORY, output);
    assertThat(build.exitValue()).as(output).isZero();
    return root.resolve("target/releases");
  }
}
