package io.rialto.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.subprocess.ParentWatch;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class KilledLauncherTest {
  @Test
  void aBackupServiceEndsWithItsLauncher(@TempDir Path work) throws Exception {
    try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      Process backup =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  ParentWatch.JVM_OPTION,
                  "-cp",
                  System.getProperty("java.class.path"),
                  BackupMain.class.getName(),
                  "backup",
                  work.resolve("backups").toString(),
                  "--every=1h",
                  "--endpoints=127.0.0.1:" + node.getLocalPort())
              .redirectErrorStream(true)
              .redirectOutput(work.resolve("output").toFile())
              .start();
      try (Socket call = node.accept()) {
        assertThat(call.isConnected() && backup.isAlive()).isTrue();

        backup.getOutputStream().close();

        assertThat(backup.onExit()).succeedsWithin(Duration.ofMinutes(2));
        assertThat(backup.exitValue()).isEqualTo(BackupMain.FAILED);
      } finally {
        backup.destroyForcibly();
      }
    }
  }
}
