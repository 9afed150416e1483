package io.rialto.chaos.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Sends diagnostic commands to a JVM. */
final class Jcmd {
  private Jcmd() {}

  /** Returns the output, which is empty in a Java runtime without {@code jcmd}. */
  static String run(long processId, String command) throws IOException, InterruptedException {
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    if (!Files.isExecutable(jcmd)) {
      return "";
    }
    Process process =
        new ProcessBuilder(jcmd.toString(), Long.toString(processId), command)
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }
}
