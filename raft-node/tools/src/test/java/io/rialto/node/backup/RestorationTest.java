package io.rialto.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.ReleasedData;
import io.rialto.node.offline.TestDisk;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    return run(arguments.toArray(String[]::new));
  }

  private int run(String... arguments) {
    PrintWriter writer = new PrintWriter(output, true);
    return BackupMain.commandLine().setOut(writer).setErr(writer).execute(arguments);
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
  void afterAnUnfinishedBackupOfAnEarlierReleaseTheLastGoodOneIsRestored() throws IOException {
    Files.delete(folder.resolve("backups/0000000000000000256.txt"));

    assertThat(restore(null)).as("%s", output).isZero();
    assertThat(output.toString()).contains("restored log index 151 (");
  }

  @Test
  void aDeletedNewestRecordIsNotPassedOver() throws IOException {
    Path earlier = folder.resolve("backups/0000000000000000151.txt");
    Files.write(earlier, RecordFile.bytes(RecordFile.read(earlier)));
    Files.delete(folder.resolve("backups/0000000000000000256.txt"));

    assertThat(restore(null)).isEqualTo(1);
    assertThat(output.toString()).contains("entries 152 to 256", "--at: log index 55 (", "to 151");
    assertThat(restore("151")).as("%s", output).isZero();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc/self/mem")
  void aRecordOnABadSectorIsDamageAndEarlierPointsRemain() throws IOException {
    Path newest = folder.resolve("backups/0000000000000000256.txt");
    Files.delete(newest);
    // A regular file whose first byte gives an I/O error.
    Files.createSymbolicLink(newest, Path.of("/proc/self/mem"));

    assertThat(restore(null)).isEqualTo(1);
    assertThat(output.toString()).contains(newest + " is damaged: it cannot be read");
    assertThat(restore("151")).as("%s", output).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "backups", "backups/0000000000000000256.txt"})
  void whatThisUserMayNotReadIsNeitherAbsentNorDamaged(String name) throws Exception {
    AutoCloseable denial = TestDisk.deny(folder.resolve(name));
    try (denial) {
      assertThat(restore(null)).isEqualTo(1);
      assertThat(run("backup", folder.toString(), "--verify")).isEqualTo(1);
    }

    assertThat(output.toString().lines())
        .hasSize(2)
        .allMatch(line -> line.contains("permission denied: " + folder));
  }

  @Test
  void aNewVolumeCountsAsEmptyAndOnlyTheOwnerCanReadTheNodesData() throws IOException {
    Path data = work.resolve("data");
    Files.createDirectories(data.resolve("lost+found"));

    assertThat(restore(null)).as("%s", output).isZero();

    assertThat(data.resolve("lost+found")).exists();
    assertThat(Files.getPosixFilePermissions(data.resolve("n1.2")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @ParameterizedTest
  @CsvSource({"55, 'Next: up,'", "256, 'Next: up --secure,'"})
  void aClusterWithAuthenticationIsToBeStartedWithTls(String at, String next) {
    String data = "--data=" + work.resolve("data");

    assertThat(run("restore", folder.toString(), data, "--at", at, "--next=up")).isZero();

    assertThat(output.toString()).contains(next);
  }

  @Test
  void aTimeWithACommaIsOneMoment() {
    assertThat(restore("Fri, 25 Dec 2026 21:28:50 +0100")).as("%s", output).isZero();
    assertThat(output.toString()).contains("(2026-12-25T20:28:49.");
  }

  @Test
  void secondsSince1970WithoutTheirSignGetAHint() {
    assertThat(restore("1798230530")).isEqualTo(1);
    assertThat(output.toString()).contains("write @1798230530", "--at: log index 55 (");
  }

  @Test
  void verifyPrintsTheRestorableRangesWithoutACluster() throws IOException {
    assertThat(run("backup", folder.toString(), "--verify")).as("%s", output).isZero();
    assertThat(output.toString().lines())
        .containsExactly(
            "restorable: log index 55 (2026-12-25T20:26:09.486Z) to 256 (2026-12-25T20:28:58.923Z)",
            "3 backups verified");

    Files.delete(folder.resolve("log/log_152-199"));
    output.getBuffer().setLength(0);

    assertThat(run("backup", folder.toString(), "--verify", "--json")).isEqualTo(1);
    assertThat(output.toString().strip())
        .isEqualTo(
            "{'backups':3,'restorable':[[55,151],[226,256]],'lost':[[152,225]],".replace('\'', '"')
                + "'damage':['the log from entry 152 to 199 is missing'],'knownDamage':[]}"
                    .replace('\'', '"'));
  }

  @Test
  void verifyFailsWhereThereIsNoBackupAndMakesNoFolder() {
    Path typo = work.resolve("typo");

    assertThat(run("backup", typo.toString(), "--verify")).isEqualTo(1);

    assertThat(output.toString()).contains("holds no backup");
    assertThat(typo).doesNotExist();
  }
}
