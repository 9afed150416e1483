package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script deletes the node's data and nothing else. A stub stands in for the launcher. */
class DiskReplacedScriptTest {
  private static final String SCRIPT = "chaos/scripts/disk-replaced.sh";

  @TempDir Path root;

  @BeforeEach
  void layOut() throws IOException {
    write(SCRIPT, Files.readString(Path.of("../..", SCRIPT)));
    Path launcher =
        write(
            "rialto",
            """
            #!/bin/sh
            echo "$2" >> "%1$s/calls"
            echo '{"log":"%1$s/n2.log"}'
            """
                .formatted(root));
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
  }

  private Path write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private int run() throws IOException, InterruptedException {
    return new ProcessBuilder("sh", root.resolve(SCRIPT).toString(), "n2").start().waitFor();
  }

  @Test
  void aForeignDirectoryBesideTheLogIsRefusedBeforeTheNodeIsKilled() throws Exception {
    Path foreign = write("n2/thesis.tex", "mine");

    assertThat(run()).isOne();

    assertThat(foreign).hasContent("mine");
    assertThat(root.resolve("calls")).hasContent("status");
  }

  @Test
  void aDirectoryThatIsNamedLikeTheLostDiskStays() throws Exception {
    write("n2/identity.properties", "node=n2\n");
    Path foreign = write("n2.lost/thesis.tex", "mine");

    assertThat(run()).isZero();

    assertThat(foreign).hasContent("mine");
    assertThat(root.resolve("n2")).doesNotExist();
  }

  @Test
  void aNodeThatStillCatchesUpIsWaitedFor() throws Exception {
    write("n2/identity.properties", "node=n2\n");
    write(
        "rialto",
        """
        #!/bin/sh
        echo '{"log":"%1$s/n2.log"}'
        [ "$*" != "cluster status" ] || ! mkdir "%1$s/lagged-once"
        """
            .formatted(root));

    assertThat(run()).isZero();
  }
}
