package io.rialto.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.Rejection;
import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import io.rialto.machine.Service;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.node.FreePorts;
import io.rialto.node.ReleasedData;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.directory.Identity;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.offline.NodeDisk;
import io.rialto.node.offline.TestDisk;
import io.rialto.node.offline.TestDisk.Said;
import io.rialto.node.plugged.Board;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.raft.PresentTerm;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.Directories;
import io.rialto.node.store.StateStore;
import io.rialto.node.store.StoreOptions;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new cluster from one disk. Every recovery here also shows that the source stays unchanged. */
@Tag("P1")
@Tag("full")
class RecoverTest {
  @TempDir Path work;

  private Path old;
  private Path to;

  @BeforeEach
  void name() throws IOException {
    old = Files.createDirectory(work.resolve("old"));
    to = work.resolve("new");
  }

  private Said recover(Object... options) throws IOException {
    Map<Path, String> before = TestDisk.fingerprint(old);
    Said said =
        TestDisk.run(
            new RecoverMain(), Stream.concat(Stream.of("--to", to), Stream.of(options)).toArray());
    assertThat(TestDisk.fingerprint(old)).isEqualTo(before);
    if (said.exitCode() != 0 && Files.exists(to)) {
      assertThat(to).isEmptyDirectory();
    }
    return said;
  }

  private String recovered(Object... options) throws IOException {
    Said said = recover(options);
    assertThat(said.exitCode()).as(said.text()).isZero();
    return said.text();
  }

  private String refused(Object... options) throws IOException {
    Said said = recover(options);
    assertThat(said.exitCode()).as(said.text()).isOne();
    return said.text();
  }

  /** Alice's cash on each of the new nodes, which hold a snapshot and no log. */
  private void assertCash(long cents) throws IOException {
    for (String node : List.of("n1", "n2", "n3")) {
      NodeDisk disk = NodeDisk.read(to.resolve(node), work).orElseThrow();
      assertThat(disk.history().log().ranges()).isEmpty();
      try (StateStore rows = disk.history().checkpoints().get(0).open(work)) {
        assertThat(AccountReader.summary(rows.reader(), "alice").cashCents()).isEqualTo(cents);
        assertThat(Rows.formOf(rows.reader())).isEqualTo(5);
      }
    }
  }

  /** Entries 2 to 7 add 1, 2, 4 ... 32 cents; snapshot at 3, segments 0-2, 3-4, 5-7. */
  private TestDisk sixAdds(String id) throws IOException {
    try (TestDisk disk = new TestDisk(old, id)) {
      for (int index = 2; index <= 7; index++) {
        disk.apply(disk.add("alice", 1L << (index - 2)));
        if (index == 3) {
          disk.snapshot();
        } else if (index <= 4) {
          disk.roll();
        }
      }
      return disk;
    }
  }

  /** Its new log ends at entry 2, and the old one at entry 7. */
  private Path inARebuild(String id) throws IOException {
    Path former = Files.move(sixAdds(id).directory, work.resolve("former"));
    try (TestDisk disk = new TestDisk(old, id)) {
      disk.apply(disk.add("alice", 1));
    }
    Path directory = old.resolve(id);
    Files.move(former, Files.createDirectory(directory.resolve("before-repair")).resolve("1"));
    Files.writeString(directory.resolve("REBUILDING"), "log-index=9\nincarnation=0\n");
    return directory;
  }

  @Test
  void aCopyIsMarkedAndWarnsIfItLacksAMajority() throws IOException {
    Path n1 = sixAdds("n1").directory;
    assertThat(recovered("--copy", n1)).contains("WARNING: the copy has no intact majority");
    assertThat(DirectoryMark.ofCopiedCluster(to.resolve("n3")).reason()).isNotNull();

    to = work.resolve("of-two");
    assertThat(recovered("--copy", n1, sixAdds("n2").directory)).doesNotContain("WARNING");
    assertCash(63);
  }

  @Test
  void ofANodeInARebuildTheOldFilesCountIfTheirLogIsLater() throws IOException {
    Path directory = inARebuild("n1");

    assertThat(recovered("--from", directory))
        .contains(
            "n1: log index 2",
            "a rebuild is in progress",
            "all nodes go on from " + directory.resolve("before-repair/1"));

    assertCash(63);
  }

  @Test
  void aNodeInARebuildMakesNoMajority() throws IOException {
    Path directory = inARebuild("n1");
    sixAdds("n2");

    recovered("--from", directory, "--from", old.resolve("n2"));

    assertCash(63);
  }

  @Test
  void aDisputeIsNamedAlsoIfItsMarkerIsDamaged() throws IOException {
    Path n2 = sixAdds("n2").directory;
    Files.writeString(
        DataFile.DISPUTED.in(n2), "5\nn1 " + "a".repeat(64) + "\nn2 " + "b".repeat(64) + "\n");
    assertThat(recovered("--from", n2))
        .contains(
            "disputed: the state hashes differ at log index 5 (n1=aaaa",
            "WARNING: the state hashes were disputed, so the state of n2");

    to = work.resolve("again");
    Files.writeString(DataFile.DISPUTED.in(n2), "?");
    assertThat(recovered("--from", n2)).contains("DISPUTED is damaged", "WARNING");
  }

  @Test
  void twoClustersWithOneIdAreNotMixed() throws IOException {
    Path own = sixAdds("n1").directory;
    Path foreign = sixAdds("n2").directory;
    new Identity("rialto", "n2", UUID.randomUUID(), 8).write(foreign);

    assertThat(refused("--from", own, "--from", foreign, "--at", 7))
        .contains(own + " has incarnation 7", foreign + " has incarnation 8");
  }

  @Test
  void theTargetIsPrivateToItsOwner() throws IOException {
    sixAdds("n1");

    recovered("--from", old.resolve("n1"), "--at", 7);

    assertThat(Files.getPosixFilePermissions(to))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theEntryThatHaltsEveryReplicaIsDroppedWithWhatFollows(boolean isParsable) throws Exception {
    List<Object> all = new ArrayList<>();
    for (String id : List.of("n1", "n2", "n3")) {
      try (TestDisk disk = new TestDisk(old, id)) {
        disk.apply(disk.add("alice", 100));
        disk.log(disk.add("alice", 20));
        disk.log(
            isParsable
                ? disk.tick().setFormatVersion(99).build().toByteString()
                : ByteString.copyFromUtf8("no entry"));
        disk.log(disk.tick());
        disk.log(disk.add("bob", 550));
        disk.log(disk.tick());
        all.add("--from=" + disk.directory);
      }
    }
    assertThat(refused(all.toArray())).contains("a majority is here", "--at");
    assertThat(refused(all.get(0))).contains("entry 4 cannot be applied", "--at 3");
    assertThat(refused(all.get(0), "--at=4")).contains("entry 4 cannot be applied", "--at 3");
    all.add("--at=3");

    assertThat(recovered(all.toArray()))
        .containsSubsequence(
            "n1: log index 7 of term 1, 2023-11-14T22:13:27Z",
            "dropping entries 4 to 7",
            "  6  2023-11-14T22:13:26Z  n1  ADD,bob,5.50 (request id r6)",
            "commands dropped: " + (isParsable ? 1 : 2),
            "recovered log index 3",
            "the live database at 2, and entries 3 replayed")
        .doesNotContain("tick", "WARNING");
    assertCash(120);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 1, the start of the log",
    "3, 3, the snapshot at 3",
    "6, 31, the snapshot at 3",
    "7, 63, the live database at 7"
  })
  void eachIndexComesFromTheNewestRowsBeforeIt(int at, int cents, String base) throws Exception {
    assertThat(recovered("--from", sixAdds("n1").directory, "--at", at)).contains("): " + base);
    assertCash(cents);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDiskThatThisUserMayNotReadIsNotPassedOverForAStaleOne(boolean isOnlyItsLog)
      throws Exception {
    TestDisk best = sixAdds("n1");
    Path stale;
    try (TestDisk disk = new TestDisk(old, "n2")) {
      disk.apply(disk.add("alice", 1));
      stale = disk.directory;
    }

    AutoCloseable denial = TestDisk.deny(isOnlyItsLog ? best.openSegment() : best.directory);
    try (denial) {
      Said said = TestDisk.run(new RecoverMain(), "--to", to, "--from", best.directory, stale);
      assertThat(said.exitCode()).as(said.text()).isOne();
      assertThat(said.text()).contains("permission denied: " + best.directory);
    }
  }

  @Test
  void aDisksTimeIsThatOfItsRowsIfItsLogEndsBeforeThem() throws Exception {
    TestDisk disk = sixAdds("n1");
    Files.delete(disk.openSegment());

    assertThat(recovered("--from", disk.directory, "--at=7"))
        .contains("n1: log index 7 of term 1, 2023-11-14T22:13:27Z");
  }

  @Test
  void recoveriesFromTwoDisksCannotFormOneCluster() throws Exception {
    Path first = to;
    recovered("--from", sixAdds("n1").directory);
    to = work.resolve("second");
    recovered("--from", sixAdds("n2").directory);

    assertThat(Identity.in(first.resolve("n1")).orElseThrow().clusterId())
        .isNotEqualTo(Identity.in(to.resolve("n2")).orElseThrow().clusterId());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 5, 8})
  void anIndexOutOfReachIsRefusedWithThoseInReach(int at) throws Exception {
    TestDisk disk = sixAdds("n1");
    Files.delete(disk.group.resolve("current/log_0-2"));
    TestDisk.flipByte(disk.openSegment(), 12);

    assertThat(refused("--from", disk.directory, "--at", at))
        .contains("log_inprogress_5 is damaged", "Reachable log indexes: 3 to 4, 7")
        .doesNotContain("dropping");
  }

  @Test
  void aDamagedLogIsCutOnlyOnRequest() throws Exception {
    TestDisk disk = sixAdds("n1");
    Directories.deleteFully(disk.directory.resolve("live"));
    TestDisk.flipByte(disk.openSegment(), 12);

    assertThat(refused("--from", disk.directory)).contains("Reachable log indexes: 1 to 4");
    assertThat(recovered("--from", disk.directory, "--at=4")).contains("entry 5 cannot be read");
    assertCash(7);
  }

  @Test
  void damagedRowsGiveWayToOlderOnes() throws Exception {
    TestDisk disk = sixAdds("n1");
    try (Stream<Path> files = Files.walk(disk.directory)) {
      for (Path table : files.filter(file -> file.toString().endsWith(".sst")).toList()) {
        Files.write(table, new byte[(int) Files.size(table)]);
      }
    }

    assertThat(recovered("--from", disk.directory))
        .contains("cannot be used", "the start of the log, and entries 1 to 7 replayed");
    assertCash(63);
  }

  @Test
  void aDivergedDiskIsTakenOnlyIfChosenAndKeepsItsRows() throws Exception {
    for (String id : List.of("n1", "n2")) {
      try (TestDisk disk = new TestDisk(old, id)) {
        disk.snapshot();
        disk.diverge(disk.add("alice", 100), disk.add("alice", 101));
        disk.log(disk.add("alice", 20));
        disk.log(disk.tick());
        DirectoryMark.diverged(disk.directory).set("after entry 2");
      }
    }

    assertThat(refused("--from", old.resolve("n1"), old.resolve("n2"))).contains("have to choose");
    assertThat(recovered("--from", old.resolve("n2")))
        .contains("diverged: ", "the live database at 2, and entries 3 to 4 replayed");
    assertCash(121);
    assertThat(to.resolve("n2/DIVERGED")).doesNotExist();
  }

  @Test
  void aSoundDiskIsNotPreferredToADivergedOneWithMoreCommands() throws Exception {
    DirectoryMark.diverged(sixAdds("n1").directory).set("after entry 2");
    try (TestDisk lagging = new TestDisk(old, "n2")) {
      lagging.apply(lagging.add("alice", 1));
    }

    assertThat(refused("--from", old.resolve("n1"), old.resolve("n2")))
        .contains("n1 has diverged", "later than that of n2", "have to choose");
  }

  @Test
  void aReplayThatGivesOtherResultsThanTheNodeHadIsAnnounced() throws Exception {
    try (TestDisk disk = new TestDisk(old, "n1")) {
      disk.diverge(disk.add("alice", 100), disk.add("alice", 101));
      disk.apply(disk.tick().addHashReports(disk.report()));
    }
    assertThat(recovered("--from", old.resolve("n1"))).doesNotContain("WARNING");
    to = work.resolve("second");

    assertThat(recovered("--from", old.resolve("n1"), "--at=2"))
        .contains("WARNING: after entry 2 the replay has another hash than n1 had");
  }

  @Test
  void aDiskThatCannotStartCountsForNoMajority() throws Exception {
    DirectoryMark.removed(sixAdds("n1").directory).set("let go");

    recovered("--from", old.resolve("n1"), sixAdds("n2").directory);

    assertCash(63);
  }

  @Test
  void aDiskThatLostItsIdentityCanBeChosen() throws Exception {
    Files.delete(sixAdds("n1").directory.resolve("identity.properties"));

    recovered("--from", old.resolve("n1"));

    assertCash(63);
  }

  @Test
  void twoAttemptsAreTwoClusters() throws Exception {
    Path disk = sixAdds("n1").directory;
    recovered("--from", disk, "--at=5");
    String first = Identity.in(to.resolve("n1")).orElseThrow().clusterId();
    to = work.resolve("second");

    assertThat(recovered("--from", disk, "--at=4")).doesNotContain(first + ",");
  }

  @Test
  void neitherARunningNodeNorTheSourceIsWrittenTo() throws Exception {
    TestDisk disk = sixAdds("n1");
    try (FileChannel lock =
        FileChannel.open(
            disk.group.resolve("in_use.lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE)) {
      assertThat(lock.lock().isValid()).isTrue();
      assertThat(refused("--from", disk.directory, sixAdds("n2").directory))
          .contains("a node is at work on it");
    }
    to = disk.directory.resolve("new");
    assertThat(refused("--from", disk.directory)).contains("must stay as it is");
  }

  @Test
  void aStateThatFailsAtTheNextTickIsAnnounced() throws Exception {
    HostedMachine machine = new Plugged(new FailsLater(new Board("Board", 1, List.of())));
    new TestDisk(old, "n1", machine).close();
    List<String> said = new ArrayList<>();

    new RecoveredState(
            NodeDisk.read(old.resolve("n1"), work).orElseThrow().history(), "n1", work, said::add)
        .replayedTo(1, machine);

    assertThat(said).last().asString().contains("WARNING", "too late", "FailsLater.timePassed");
  }

  @Test
  void aCustomStateMachineOfTheReleaseIsRecoveredWithItsJar() throws Exception {
    Path disk = ReleasedData.unpack("bookstore.zip", old.resolve("n1"));
    Path jar = ReleasedData.file("bookstore.jar");
    long at =
        NodeDisk.read(disk, work).orElseThrow().history().checkpoints().stream()
            .mapToLong(rows -> rows.index())
            .min()
            .orElseThrow();

    assertThat(refused("--from", disk, "--at", at)).contains("bookstore, version", "--machine");
    assertThat(recovered("--from", disk, "--at", at, "--machine", jar))
        .containsPattern("Buy \\{.*1")
        .contains("commands dropped: 2");

    assertThat(to.resolve(Recovery.JAR)).hasSameBinaryContentAs(jar);
    assertServes(to.resolve(Recovery.JAR), at);
  }

  @Test
  void withoutTheJarTheNodesReplayWhatFollowsTheRows() throws Exception {
    Path disk = ReleasedData.unpack("bookstore.zip", old.resolve("n1"));
    List<Long> indexes =
        NodeDisk.read(disk, work).orElseThrow().history().checkpoints().stream()
            .map(rows -> rows.index())
            .toList();
    Directories.deleteFully(disk.resolve("live"));
    try (Stream<Path> files = Files.walk(disk)) {
      for (Path file : files.toList()) {
        if (file.endsWith("raft-meta") || file.toString().endsWith("_" + indexes.get(0))) {
          Directories.deleteFully(file);
        }
      }
    }

    assertThat(recovered("--from", disk)).contains("each node must replay entries", "--machine");

    assertServes(ReleasedData.file("bookstore.jar"), indexes.get(0));
  }

  /** Starts the one recovered node, which has to apply the log up to an index and lead. */
  private void assertServes(Path jar, long index) throws Exception {
    Path directory = to.resolve("n1");
    Collection<String> halts = new ConcurrentLinkedQueue<>();
    Member self =
        new Member(
            "n1",
            new Member.Address("127.0.0.1", FreePorts.next()),
            new Member.Address("127.0.0.1", 1));
    try (RaftNode node =
        new RaftNode(
            directory,
            new Membership(Identity.in(directory).orElseThrow().clusterId(), "n1", List.of(self)),
            RaftSettings.standard(),
            StoreOptions.standard(),
            new Plugged(MachineJar.load(jar.toString()).service()),
            (code, reason, cause) -> halts.add(code + " " + reason + " " + cause),
            UnaryOperator.identity())) {
      node.start();
      await().atMost(Duration.ofMinutes(1)).until(() -> node.machine().leadership().leading());
      assertThat(node.machine().withMachine(Chassis::applied).index()).isEqualTo(index);
      assertThat(
              PresentTerm.submit(node.machine(), LogEntry.newBuilder().setFormatVersion(2).build())
                  .get()
                  .index())
          .isGreaterThan(index);
      assertThat(node.machine().withMachine(Chassis::rowForm)).isEqualTo(5);
    }
    assertThat(halts).isEmpty();
  }

  /** Its clock rule throws once the entries of a {@link TestDisk} are long past. */
  private record FailsLater(Board board) implements Service {
    @Override
    public ServiceDescriptor contract() {
      return board.contract();
    }

    @Override
    public void timePassed(Context context, RowWriter rows) {
      if (context.timeMillis() > TestDisk.START_MILLIS + 60_000) {
        throw new IllegalStateException("too late");
      }
    }

    @Override
    public Message execute(Message command, Context context, RowWriter rows) throws Rejection {
      return board.execute(command, context, rows);
    }

    @Override
    public Message query(Message query, Context context, RowReader rows) {
      return board.query(query, context, rows);
    }
  }
}
