package io.rialto.node.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.node.ReleasedData;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.process.ExitCode;
import io.rialto.node.raft.HashDispute;
import io.rialto.node.raft.RaftLimits;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.log.HashReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One voter of three hears reports. In a dispute, n1 has the hash A and n2 has B. */
@Tag("P3")
class DivergenceDetectorTest {
  private static final int A = 0xa;
  private static final int B = 0xb;
  private static final int C = 0xc;
  private static final long DISPUTED = 100;

  @TempDir private Path directory;
  private final List<ExitCode> halts = new ArrayList<>();
  private Membership membership;
  private AppliedEntries applied;
  private DivergenceDetector detector;
  private long nowMillis;

  @BeforeEach
  void startN2() throws IOException {
    start("n2", 0);
  }

  @Test
  void twoHashesAreADisputeUntilTheThirdVoterDecides() {
    computed(DISPUTED, B);
    hear(report("n1", DISPUTED, A));
    assertThat(detector.dispute()).isEmpty();

    hear(report("n2", DISPUTED, B));
    assertThat(detector.dispute().orElseThrow().reason())
        .contains("differ at log index 100", "n1=0a0a", "n2=0b0b");

    hear(report("n3", DISPUTED, B));
    assertThat(detector.dispute()).isEmpty();
    assertThat(halts).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aDisputeOutlastsARestartAndAnyNumberOfLaterReports() throws IOException {
    dispute(B);
    start("n2", 200);
    for (long index = 201; index < 201 + 2 * RaftLimits.HASH_INDEXES_MAX; index++) {
      hear(report("n1", index, A), report("n2", index, B));
    }
    assertThat(detector.dispute().map(HashDispute::logIndex)).contains(DISPUTED);
    assertThat(halts).isEmpty();

    hear(report("n3", DISPUTED, A));

    assertThat(halts).as("it still knows its own hash").containsExactly(ExitCode.DIVERGED);
  }

  @Test
  void aDisputeThatRelease030StoredGoesOn() throws IOException {
    ReleasedData.unpackMarkers(directory);
    DirectoryMark.copied(directory).clear();
    start("n2", 200);
    assertThat(detector.dispute().orElseThrow().reports())
        .containsExactly(report("n1", DISPUTED, A), report("n2", DISPUTED, B));

    hear(report("n3", DISPUTED, A));

    assertThat(halts).as("it knows its own hash").containsExactly(ExitCode.DIVERGED);
  }

  @Test
  void aThirdHashHaltsEveryNode() {
    dispute(B);

    hear(report("n3", DISPUTED, C));

    assertThat(halts).containsExactly(ExitCode.DIVERGED);
  }

  /** As a node of 0.2.0 does after it has installed the snapshot of n1. */
  @Test
  void aVoterThatAgreesWithOneSideOnlyAtLaterIndexesDecidesNothing() {
    dispute(B);
    computed(200, B);

    hear(report("n1", 200, A), report("n3", 200, A), report("n2", 200, B));

    assertThat(halts).isEmpty();
    assertThat(detector.dispute()).isPresent();
  }

  @Test
  void aCopyFromJustBeforeTheDisputedIndexReportsNothingAlsoAfterARestart() throws IOException {
    start("n3", 0);
    install(DISPUTED - 1);
    assertThat(reportsAt(DISPUTED, A)).isEmpty();
    dispute(A);

    start("n3", 200);
    nowMillis += 10 * RaftLimits.COPY_UNCONFIRMED_MILLIS;
    hear();

    assertThat(reportsAt(300, A)).isEmpty();
  }

  @Test
  void aCopyOnWhichTheOthersHadAgreedCounts() throws IOException {
    start("n3", 0);
    install(50);
    computed(60, C);
    hear(report("n1", 60, C), report("n2", 60, C));
    dispute(B);

    assertThat(reportsAt(200, B)).contains(report("n3", DISPUTED, B));
  }

  @Test
  void aCopyThatNoMajorityCanConfirmReportsAfterATimeWithoutADispute() throws IOException {
    install(50);
    while (nowMillis < RaftLimits.COPY_UNCONFIRMED_MILLIS - 1_000) {
      nowMillis += 1_000;
      hear();
    }
    nowMillis += 999;
    hear(report("n1", 60, A));
    assertThat(reportsAt(70, A)).isEmpty();

    nowMillis++;
    hear();

    assertThat(reportsAt(80, A)).containsExactly(report("n2", 80, A));
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aJumpOfTimeConfirmsNoCopy() throws IOException {
    install(50);

    nowMillis += 10 * RaftLimits.COPY_UNCONFIRMED_MILLIS;
    hear();

    assertThat(reportsAt(70, A)).isEmpty();
  }

  @Test
  void oneSideOfADisputeHaltsBeforeASnapshotReplacesItsState() throws IOException {
    dispute(B);
    start("n2", 200);

    detector.installing(standing(200));

    assertThat(halts).containsExactly(ExitCode.DIVERGED);
    assertThat(directory.resolve("DISPUTED")).exists();
  }

  @Test
  void anInstallForgetsADisputeThatMayHaveEndedInTheSkippedEntries() throws IOException {
    start("n3", 0);
    dispute(B);

    install(500);
    assertThat(detector.dispute()).isEmpty();

    hear(report("n1", DISPUTED, A), report("n2", DISPUTED, B));
    assertThat(detector.dispute()).as("repeated by the leader").isPresent();
    hear(report("n3", DISPUTED, A));
    assertThat(halts).as("the state that differed is gone").isEmpty();
  }

  @Test
  void theThirdVoterRepeatsALostReportAlsoAfterARestart() throws IOException {
    start("n3", 0);
    dispute(B);

    start("n3", 200);

    assertThat(reportsAt(300, B)).containsExactly(report("n3", DISPUTED, B), report("n3", 300, B));
  }

  @Test
  void aKnownMajorityIsRepeatedOnceForANodeThatMissedPartOfIt() {
    computed(DISPUTED, B);
    hear(report("n3", DISPUTED, B), report("n2", DISPUTED, B), report("n1", DISPUTED, A));
    assertThat(detector.dispute()).isEmpty();

    assertThat(reportsAt(200, B)).contains(report("n2", DISPUTED, B), report("n3", DISPUTED, B));
    assertThat(reportsAt(300, B)).containsExactly(report("n2", 300, B));
  }

  @Test
  void lateReportsForAnIndexBeforeAnAgreementAreNoDispute() {
    hear(report("n2", 200, B), report("n3", 200, B));

    hear(report("n1", DISPUTED, A), report("n3", DISPUTED, B));

    assertThat(detector.dispute()).isEmpty();
  }

  @Test
  void removingTheMissingVoterDecidesNothingAndRemovingOneSideEndsTheDispute() {
    dispute(B);

    membership.become(members("n1", "n2"));
    hear(report("n1", DISPUTED, A), report("n2", DISPUTED, B));
    hear(report("n1", 200, A), report("n2", 200, B));
    assertThat(detector.dispute()).isPresent();

    membership.become(members("n2", "n4"));
    hear(report("n1", DISPUTED, A), report("n2", DISPUTED, B));
    assertThat(detector.dispute()).isEmpty();
    assertThat(halts).isEmpty();
  }

  /** The file is then left over from before a rollback to 0.2.0. */
  @Test
  void aDisputeEndsWhenBothSidesHaveTheSameHashAgain() throws IOException {
    dispute(B);
    start("n2", 200);

    hear(report("n1", 300, B), report("n2", 300, B));

    assertThat(detector.dispute()).isEmpty();
  }

  @Test
  void aDamagedFileIsNotTakenForTheEndOfTheDispute() throws IOException {
    Files.writeString(directory.resolve("DISPUTED"), "100\nn1 0a");

    assertThatThrownBy(() -> start("n2", 200)).hasMessageContaining("DISPUTED is damaged");
  }

  private void start(String id, long appliedIndex) throws IOException {
    membership = new Membership("test", id, members("n1", "n2", "n3"));
    applied = new AppliedEntries();
    detector =
        new DivergenceDetector(
            membership,
            new HostedTrading(MachineLimits.standard()),
            applied,
            directory,
            () -> {},
            (code, reason, cause) -> halts.add(code));
    detector.loaded(standing(appliedIndex));
  }

  private void install(long snapshotIndex) throws IOException {
    detector.installing(standing(0));
    detector.loaded(standing(snapshotIndex));
  }

  private void dispute(int ownHash) {
    computed(DISPUTED, ownHash);
    hear(report("n1", DISPUTED, A), report("n2", DISPUTED, B));
  }

  private void computed(long index, int hash) {
    applied.loaded(new AppliedMark(index, 1, nowMillis, hash(hash)));
  }

  private void hear(HashReport... reports) {
    detector.compare(List.of(reports), standing(0));
  }

  private List<HashReport> reportsAt(long index, int hash) {
    return detector.reportsWith(report(membership.nodeId(), index, hash));
  }

  private Standing standing(long index) {
    AppliedMark mark = new AppliedMark(index, 1, nowMillis, hash(0));
    return new Standing(mark, 1, 7, null, "", 0, null, LogClock.UNBROKEN, 0, 0);
  }

  private static HashReport report(String node, long index, int hash) {
    return HashJury.report(node, index, hash(hash));
  }

  private static byte[] hash(int eachByte) {
    byte[] hash = new byte[32];
    Arrays.fill(hash, (byte) eachByte);
    return hash;
  }

  private static List<Member> members(String... ids) {
    Member.Address unused = new Member.Address("127.0.0.1", 1);
    return Stream.of(ids).map(id -> new Member(id, unused, unused)).toList();
  }
}
