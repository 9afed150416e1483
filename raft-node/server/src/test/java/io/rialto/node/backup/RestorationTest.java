package io.rialto.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.ReleasedData;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A restore gives the state that was asked for, or fails. The folder has checkpoints at log indexes
 * 55 and 226, and backups up to 55, 151 and 256.
 */
@Tag("P7")
class RestorationTest {
  @TempDir Path work;

  private final StringWriter output = new StringWriter();
  private Path folder;

  @BeforeEach
  void unpack() throws IOException {
    folder = ReleasedData.unpack("backup.zip", work.resolve("backup"));
  }

  private int restore(String at) {
    List<String> arguments =
        new ArrayList<>(
            List.of("restore", folder.toString(), "--data", work.resolve("data").toString()));
    if (at != null) {
      arguments.add("--at=" + at);
    }
    PrintWriter writer = new PrintWriter(output, true);
    return BackupMain.commandLine()
        .setOut(writer)
        .setErr(writer)
        .execute(arguments.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({"55, 55", "100, 100", "200, 200", "2026-12-25T20:28:58.923Z, 256", ", 256"})
  void aWholeFolderGivesEachMoment(String at, long index) {
    assertThat(restore(at)).as("%s", output).isZero();
    assertThat(output.toString()).contains("restored log index " + index + " (");
  }

  @ParameterizedTest
  @CsvSource({
    "log_200-256, 240, 227 to 256",
    "log_200-256, 200, 200 to 256",
    "log_200-256, 2026-12-25T20:28:50Z, 227 to 256",
    "log_200-256, , 227 to 256",
    "log_152-199, 210, 152 to 199"
  })
  void missingEntriesAreNamed(String file, String at, String entries) throws IOException {
    Files.delete(folder.resolve("log").resolve(file));

    assertThat(restore(at)).isEqualTo(1);
    assertThat(output.toString()).contains("the log from entry " + entries + " is missing");
    assertThat(work.resolve("data")).isEmptyDirectory();
  }

  @Test
  void anEarlierBackupDoesNotNeedTheMissingFile() throws IOException {
    Files.delete(folder.resolve("log/log_200-256"));

    assertThat(restore("151")).as("%s", output).isZero();
  }

  @Test
  void afterAnUnfinishedBackupTheLastGoodOneIsRestored() throws IOException {
    Files.delete(folder.resolve("backups/0000000000000000256.txt"));

    assertThat(restore(null)).as("%s", output).isZero();
    assertThat(output.toString()).contains("restored log index 151 (");
  }
}
