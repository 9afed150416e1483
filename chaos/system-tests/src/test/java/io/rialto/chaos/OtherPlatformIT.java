package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.admin.cluster.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packages hold RocksDB's native code for common platforms only. */
@Tag("full")
@Tag("suite-packages")
class OtherPlatformIT {

  @Test
  void aNodeSaysWhichJarToReplace(@TempDir Path data) throws IOException, InterruptedException {
    Process node =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dos.name=Linux",
                "-Dos.arch=s390x",
                "-jar",
                BuiltPrograms.root()
                    .resolve("distribution/target/programs/raft-node.jar")
                    .toString(),
                "--id=n1",
                "--data=" + data,
                "--bootstrap",
                "--members=n1=127.0.0.1:%d/127.0.0.1:%d".formatted(Ports.free(2).toArray()))
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .contains("no RocksDB for Linux on s390x: replace lib/rocksdbjni-*.jar");
      assertThat(node.waitFor()).isNotZero();
    } finally {
      node.destroyForcibly();
    }
  }
}
