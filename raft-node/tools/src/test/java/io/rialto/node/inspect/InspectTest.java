package io.rialto.node.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.rialto.node.ReleasedData;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Identity;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.offline.TestDisk;
import io.rialto.node.offline.TestDisk.Said;
import io.rialto.node.plugged.Board;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.Directories;
import io.rialto.node.store.StateStore;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.MachineCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every inspection here also shows that the directories stay unchanged. */
@Tag("full")
class InspectTest {
  @TempDir Path work;

  private String inspect(int exitCode, Object... arguments) throws IOException {
    Map<Path, String> before = TestDisk.fingerprint(work);
    Said said = TestDisk.run(new InspectMain(), arguments);
    assertThat(said.exitCode()).as(said.text()).isEqualTo(exitCode);
    assertThat(TestDisk.fingerprint(work)).isEqualTo(before);
    return said.text();
  }

  @Test
  void aNodeOfTheReleaseShowsItsSummaryLogAndAccountsButNoSecret() throws IOException {
    Path node = ReleasedData.unpack("users.zip", work);

    assertThat(inspect(0, node))
        .contains("n1.2", "trading, version 1", "storage format  5", "hash ceb164b21728f96c")
        .contains("term and vote   term 3, voted for n1.2", "last entry      266 of term 3");
    assertThat(inspect(0, node, "--log", ".."))
        .contains("ADD,bob,7.00", "tick", "members n1.2", "reports hash")
        .doesNotContain("argon2");
    assertThat(inspect(0, node, "--account", "alice")).contains("cash_cents: 100000");
    assertThat(inspect(1, node, "--account", "nobody")).contains("no account nobody");
    assertThat(inspect(1, node, "--log", "9000")).contains("The log holds");
  }

  @Test
  void aBackupShowsAnyIndexAndEqualsTheNodeThatItCameFrom() throws IOException {
    Path backup = ReleasedData.unpack("backup.zip", work.resolve("backup"));
    Path node = ReleasedData.unpack("users.zip", work.resolve("node"));

    assertThat(inspect(0, backup)).contains("3, the latest up to log index 256", "55 to 256");
    assertThat(inspect(0, backup, "--account=alice", "--at=55")).contains("cash_cents: 10000\n");
    assertThat(inspect(0, backup, "--log=56..256"))
        .contains("CLOSE root", "SET_PASSWORD alice")
        .doesNotContain("argon2");
    assertThat(inspect(0, "--diff", backup, node)).contains("no row differs", "chains agree");
    assertThat(tables(inspect(0, backup, "--checksums")))
        .isNotEmpty()
        .isEqualTo(tables(inspect(0, node, "--checksums", "--at=256")))
        .isNotEqualTo(tables(inspect(0, backup, "--checksums", "--at=55")));

    Files.delete(backup.resolve("log/log_200-256"));
    assertThat(inspect(1, backup)).contains("DAMAGE", "reachable       55 to 199, 226");
  }

  @Test
  void aBackupsDamagedOrMissingRecordIsNamed() throws IOException {
    Path backup = ReleasedData.unpack("backup.zip", work);
    Path newest = backup.resolve("backups/0000000000000000256.txt");

    Files.writeString(newest, "{");
    assertThat(inspect(1, backup)).contains("DAMAGE          " + newest + " is damaged");

    Files.delete(newest);
    assertThat(inspect(1, backup)).contains("DAMAGE", "entries 152 to 256, but no record");

    Files.delete(backup.resolve("backups/0000000000000000151.txt"));
    Files.writeString(backup.resolve("backups/0000000000000000055.txt"), "{");
    assertThat(inspect(1, backup)).contains("holds no intact backup", "55.txt is damaged");
  }

  @Test
  void anotherUsersDirectoryIsNotCalledEmpty() throws Exception {
    Path node = ReleasedData.unpack("users.zip", work.resolve("node"));

    AutoCloseable denial = TestDisk.deny(node);
    try (denial) {
      assertThat(TestDisk.run(new InspectMain(), node).text()).contains("permission denied");
    }
  }

  private static List<String> tables(String checksums) {
    return checksums.lines().filter(line -> line.contains("  rows: ")).toList();
  }

  @Test
  void aCustomStateMachineIsShownWithAndWithoutItsJar() throws IOException {
    Path node = ReleasedData.unpack("bookstore.zip", work);
    Path jar = ReleasedData.file("bookstore.jar");

    assertThat(inspect(0, node)).contains("bookstore, version");
    assertThat(inspect(0, node, "--log=..")).containsPattern("bookstore\\.\\w+ \\{1: ");
    assertThat(inspect(0, node, "--log=..", "--machine", jar)).contains("Buy {");
    assertThat(inspect(0, node, "--rows", "")).contains("4250");
    assertThat(inspect(1, node, "--account=a")).contains("use --rows");
  }

  @Test
  void aHaltingEntryAndDamageAreNamed() throws IOException {
    Path snapshot;
    try (TestDisk disk = new TestDisk(work, "n1")) {
      disk.apply(disk.add("alice", 5));
      snapshot = disk.snapshot();
      disk.log(ByteString.copyFromUtf8("no entry"));
    }
    Path node = work.resolve("n1");

    assertThat(inspect(0, node)).contains("log entries     0 to 3");
    assertThat(inspect(0, node, "--log=3")).contains("3  8 bytes that are no entry");
    assertThat(inspect(1, node, "--account=alice")).contains("entry 3 cannot be applied", "--at 2");
    try (Stream<Path> files = Files.list(snapshot)) {
      for (Path table : files.filter(file -> file.toString().endsWith(".sst")).toList()) {
        TestDisk.flipByte(table, 10);
      }
    }
    assertThat(inspect(1, node, "--checksums", "--at=2"))
        .contains("DAMAGE          the snapshot at 2 cannot be used", "the start of the log")
        .containsPattern("/sm/\\d+_2/\\d+\\.sst")
        .doesNotContainPattern("checkpoint-\\d+/");
  }

  /** Both report equal hashes after entry 2; n2 errs in entry 4; both report after entry 6. */
  private void divergeInEntryFour() throws IOException {
    try (TestDisk a = new TestDisk(work, "n1");
        TestDisk b = new TestDisk(work, "n2")) {
      for (int index = 2; index <= 7; index++) {
        LogEntry.Builder entry = index == 5 ? a.tick() : a.add("user" + index, 100);
        if (index == 3 || index == 7) {
          entry.addHashReports(a.report()).addHashReports(b.report());
        }
        a.apply(entry);
        b.diverge(entry, index == 4 ? b.add("user4", 101) : entry);
      }
    }
  }

  @Test
  void aDiffNamesTheRowsAndTheEntries() throws IOException {
    divergeInEntryFour();

    assertThat(inspect(1, "--diff", work.resolve("n1"), work.resolve("n2")))
        .contains(
            "ACCOUNTS \"user4\"  A: cash 1.00, reserved 0.00  B: cash 1.01",
            "they agree up to log index 2; the first difference is in entries 3 to 4",
            "ADD,user4,1.00")
        .doesNotContain("user6");
  }

  @Test
  void reportsProveADifferenceWhoseRowsWereNeverFlushed() throws IOException {
    divergeInEntryFour();
    Directories.deleteFully(work.resolve("n2/live"));

    assertThat(inspect(1, "--diff", work.resolve("n1"), work.resolve("n2")))
        .contains("no row differs", "in entries 3 to 6", "not on disk");
  }

  @Test
  void aReplayLetsSnapshotsAtDifferentIndexesNarrowTheRange() throws IOException {
    try (TestDisk a = new TestDisk(work, "n1");
        TestDisk b = new TestDisk(work, "n2")) {
      for (int index = 2; index <= 6; index++) {
        LogEntry.Builder entry = a.add("alice", 100);
        a.apply(entry);
        b.diverge(entry, index == 5 ? b.add("alice", 101) : entry);
        if (index == 4) {
          b.snapshot();
        }
      }
    }

    assertThat(inspect(1, "--diff", work.resolve("n1"), work.resolve("n2")))
        .contains("they agree up to log index 4; the first difference is in entry 5");
  }

  @ParameterizedTest
  @CsvSource({
    // A is on the third chain at 8, and B has left it at 6.
    "8=x 9=a, 4=x 6=b 9=b, 4, 6",
    // Both have left it, perhaps together.
    "3=x 7=a 9=a, 4=x 6=b 9=b, 3, 9"
  })
  void aThirdChainProvesNoMoreThanItCan(String a, String b, long agreed, long differed) {
    assertThat(
            DivergenceRange.of(chain(a), chain(b))
                .narrowed(chain(a), chain(b), chain("3=x 4=x 6=x 7=x 8=x 9=x")))
        .isEqualTo(new DivergenceRange(agreed, differed));
  }

  private static NavigableMap<Long, ByteString> chain(String hashes) {
    NavigableMap<Long, ByteString> chain = new TreeMap<>();
    for (String hash : hashes.split(" ", -1)) {
      chain.put(Long.valueOf(hash.substring(0, 1)), ByteString.copyFromUtf8(hash.substring(2)));
    }
    return chain;
  }

  @Test
  void customRowsAreComparedWithoutTheJar() throws IOException {
    HostedMachine board = Board.plugged(1);
    for (String id : List.of("n1", "n2")) {
      try (TestDisk disk = new TestDisk(work, id, board)) {
        disk.apply(
            disk.with(
                Command.newBuilder().setUser("eve").setCall(MachineCalls.of(Board.note(id)))));
      }
    }

    assertThat(inspect(1, "--diff", work.resolve("n1"), work.resolve("n2")))
        .contains("PLUGGED \"n1\"  A: {1: ", "PLUGGED \"n2\"  A: no row  B: {1: ", "1 to 2");
  }

  @Test
  void aRowThatChangedOutsideTheLogIsNotBlamedOnAnEntry() throws IOException {
    new TestDisk(work, "n1").close();
    TestDisk other = new TestDisk(work, "n2");
    other.close();
    try (StateStore rows = other.reopen()) {
      rows.write(
          sink -> sink.write(Table.USERS, "x".getBytes(StandardCharsets.UTF_8), new byte[3]));
    }

    assertThat(inspect(1, "--diff", work.resolve("n1"), other.directory))
        .contains("USERS \"x\"  A: no row  B: 3 bytes", "outside the log");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--diff", "--log=5..2", "--log=x", "--at=3", "--log=1 --checksums", "other"})
  void badOptionsAreRefused(String options) throws IOException {
    inspect(2, (Object[]) ("nowhere " + options).split(" ", -1));
  }

  @Test
  void everyMarkerShowsInTheSummary() throws IOException {
    new TestDisk(work, "n1").close();
    Path node = work.resolve("n1");
    long lines = inspect(0, node).lines().count();
    for (DataFile marker : DataFile.with(DataFile.Trait.MARKER)) {
      Files.writeString(marker.in(node), "a reason");
      assertThat(TestDisk.run(new InspectMain(), node).text().lines().count())
          .as("lines with %s", marker)
          .isEqualTo(++lines);
    }
  }

  @Test
  void aDirectoryOfSomethingElseIsRefused() throws IOException {
    assertThat(inspect(1, work)).contains("neither a node's data nor a backup");
  }

  @Test
  void theFieldsOfABuiltInCallAreNamed() throws IOException {
    MakeTransferRequest deposit =
        MakeTransferRequest.newBuilder()
            .setClientId("later")
            .setType("deposit")
            .setAmountCents(700)
            .build();
    try (TestDisk disk = new TestDisk(work, "n1")) {
      disk.log(
          disk.with(
              Command.newBuilder()
                  .setUser("bob")
                  .setCall(
                      MachineCall.newBuilder()
                          .setType(deposit.getDescriptorForType().getFullName())
                          .setBody(deposit.toByteString()))));
    }

    assertThat(inspect(0, work.resolve("n1"), "--log", ".."))
        .contains(
            "MakeTransfer {client_id: \"later\" type: \"deposit\" amount_cents: 700} for bob");
  }

  @Test
  void aDiffSaysThatItComparesTwoClusters() throws IOException {
    divergeInEntryFour();
    new Identity("rialto", "n2", UUID.randomUUID(), 8).write(work.resolve("n2"));

    assertThat(inspect(1, "--diff", work.resolve("n1"), work.resolve("n2")))
        .contains("different clusters", "A: cluster rialto, incarnation 7");
  }
}
