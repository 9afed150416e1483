package io.rialto.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.Channel;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.Context;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.node.backup.BackupMain;
import io.rialto.node.cluster.bootstrap.JoinRecord;
import io.rialto.node.cluster.join.IdChange;
import io.rialto.node.cluster.join.MemberProtos;
import io.rialto.node.cluster.join.ReplicaRequester;
import io.rialto.node.directory.Identity;
import io.rialto.node.directory.Incarnation;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Retention;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.machine.chassis.Student;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Queries;
import io.rialto.node.machine.trading.Summary;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.Moves;
import io.rialto.node.offline.JarAdoption;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.plugged.PluggedReply;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.Directories;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import io.rialto.node.transport.Transport;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.GetRulesRequest;
import io.rialto.proto.calls.ListTransfersRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.calls.TransferPage;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.ResultCode;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the releases since 9b0dc7b stored opens whole, and their logs give the same hashes. */
@Tag("P3")
@Tag("full")
class ReleasedDataTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final HostedTrading TRADING = new HostedTrading(MachineLimits.standard());

  @TempDir Path work;

  private final Collection<String> halts = new ConcurrentLinkedQueue<>();
  private final FailStop failStop =
      (code, reason, cause) -> halts.add(code + " " + reason + " " + cause);

  static Stream<Arguments> withAndWithoutReplay() {
    return Stream.of(StoredRelease.values())
        .flatMap(release -> Stream.of(Arguments.of(release, false), Arguments.of(release, true)));
  }

  @AfterEach
  void nothingHalted() {
    assertThat(halts).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNodeThatJoinedKeepsAccountsUsersAndMembers(boolean isReplayed) throws Exception {
    Path directory = ReleasedData.unpack("users.zip", work.resolve("n1.2"));
    if (isReplayed) {
      forgetLatestState(directory);
    }
    JoinRecord joined = JoinRecord.in(directory).orElseThrow();
    Membership membership =
        Membership.ofNewcomer(joined.clusterId(), onFreePort(joined.self().id()), joined.members());
    assertThat(membership.ids()).containsExactly("n1");

    try (RaftNode node = start(directory, membership, TRADING)) {
      assertThat(membership.ids()).containsExactly("n1.2");
      assertThat(node.machine().withMachine(Chassis::rowForm)).isEqualTo(5);
      assertThat(hex(node.machine().withMachine(Chassis::applied).hash()))
          .isEqualTo("ceb164b21728f96c2cfca25a3676825bdd77eceb90fb9ce8b90214b37267f0ab");
      if (isReplayed) {
        assertThat(hex(node.monitor().hashAt(263)))
            .isEqualTo("7b89a4dd4ee5cefc4e33f4b2387dcc83518f0c18638d7c13e6b16fa4d0d54066");
      }
      assertHoldsAccountsAndUsers(node);
    }
    assertUsersLogIn(directory);
  }

  @Test
  void aBackupIsRestoredAndServes() throws Exception {
    Path folder = ReleasedData.unpack("backup.zip", work.resolve("backup"));
    Path data = work.resolve("data");

    assertThat(
            BackupMain.commandLine()
                .execute("restore", folder.toString(), "--data", data.toString()))
        .isZero();

    Path directory = data.resolve("n1.2");
    Identity identity = Identity.in(directory).orElseThrow();
    Membership membership = alone(identity);
    try (RaftNode node = start(directory, membership, TRADING)) {
      assertThat(hex(node.machine().withMachine(Chassis::applied).hash()))
          .isEqualTo("9d7401f6f81c4631617fc871b1b844c0dbff13948e121048e02a5cccd2bdfe73");
      assertHoldsAccountsAndUsers(node);
    }
    assertUsersLogIn(directory);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theBookstoresJarRunsOnItsRows(boolean isReplayed) throws Exception {
    Path directory = ReleasedData.unpack("bookstore.zip", work);
    if (isReplayed) {
      forgetLatestState(directory);
    }
    Plugged bookstore =
        new Plugged(MachineJar.load(work, ReleasedData.file("bookstore.jar").toString()).service());

    try (RaftNode node = start(directory, alone(Identity.in(directory).orElseThrow()), bookstore);
        StateView view = node.machine().view()) {
      assertThat(hex(view.applied().hash()))
          .isEqualTo("bbc145bc6b01ca48f702320fd7dd9855022e5689f7e2de8c1d5f26ed77ba9bf9");
      if (isReplayed) {
        assertThat(hex(node.monitor().hashAt(38)))
            .isEqualTo("ed80a96cc53b7b5b1b9b2faaac4dd6fa4a8a70f78bf5f4ec92f193846c179c32");
      }
      assertThat(lookUp(1, bookstore, view)).contains("stock: 9", "price_cents: 3000");
      assertThat(lookUp(2, bookstore, view))
          .contains("RPCs for Dummies", "stock: 8", "price_cents: 4250");
      assertThat(lookUp(3, bookstore, view)).contains("stock: 10", "price_cents: 7500");
      assertThat(lookUp(4, bookstore, view)).contains("stock: 5", "price_cents: 15000");
    }
  }

  @Test
  void aCertificateFolderIsRead() throws IOException {
    Path folder = ReleasedData.unpack("certificates.zip", work);

    assertThat(NodeCertificates.of(new TlsFolder(folder)).end()).isEqualTo("2027-12-25T19:30:35Z");
    TlsFolder client = new TlsFolder(folder.resolve("client-alice"));
    assertThat(client.hasClient()).isTrue();
    assertThat(client.ofClient()).isNotNull();
  }

  @ParameterizedTest
  @MethodSource("withAndWithoutReplay")
  void aStoredJarStaysInForceWhenAnotherIsConfigured(StoredRelease release, boolean isReplayed)
      throws Exception {
    Path directory = release.unpack("bookstore", work);
    if (isReplayed) {
      forgetLatestState(directory);
    }
    Plugged other = Plugged.of(MachineJar.load(ReleasedData.file("bookstore.jar").toString()));
    JarAdoption.require(directory, other);

    try (RaftNode node = start(directory, alone(Identity.in(directory).orElseThrow()), other);
        StateView view = node.machine().view()) {
      assertThat(hex(view.applied().hash())).startsWith(release.hashes.bookstore());
      assertThat(StoredCode.in(view).orElseThrow().digest()).isEqualTo(release.jarDigest);
      Plugged running = (Plugged) node.machine().blueprint();
      assertThat(running.inForce().service()).isNotSameAs(other.service());
      assertThat(lookUp(1, running, view)).contains("stock: 9", "price_cents: 3000");
      assertThat(lookUp(2, running, view)).contains("stock: 8", "price_cents: 4250");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJarOfApiLevel2KeepsItsClaims(boolean isReplayed) throws Exception {
    Path directory = StoredRelease.FORMAT_8.unpack("locks", work);
    Plugged locks = Plugged.of(ReleasedData.storedJar(directory));
    if (isReplayed) {
      forgetLatestState(directory);
    }

    try (RaftNode node = start(directory, alone(Identity.in(directory).orElseThrow()), locks);
        StateView view = node.machine().view()) {
      assertThat(hex(view.applied().hash())).startsWith("b656be627bdc8ddd");
      assertThat(ask("locks.HoldsRequest", "lock: 'door' owner: 'ada'", locks, view))
          .isEqualTo("token: 1798874245817001\nheld: true\n");
      assertThat(ask("locks.HoldsRequest", "lock: 'door' owner: 'bob'", locks, view))
          .isEqualTo("token: 1798874245817002\n");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aReadReplicaKeepsItsRoleAdmissionAndAccounts(StoredRelease release) throws Exception {
    Path directory = release.unpack("replica", work);
    JoinRecord joined = JoinRecord.in(directory).orElseThrow();
    assertThat(joined.isReadReplica()).isTrue();
    Membership membership =
        Membership.ofReadReplica(joined.clusterId(), onFreePort("n2"), List.of(onFreePort("n1")));

    try (RaftNode node = open(directory, membership, TRADING);
        ReplicaRequester requester =
            new ReplicaRequester(
                directory,
                membership,
                MemberProtos.of(joined.self()),
                new IdChange(directory, "n2", false, () -> halts.add("restart")),
                Transport.plainText(),
                () -> true,
                halts::add)) {
      requester.start();
      assertThat(requester.reason()).as("why it is not admitted").isNull();
      assertThat(membership.ids()).containsExactly("n1");
      assertThat(node.machine().readReplicas()).extracting(Member::id).containsExactly("n2");
      assertThat(hex(node.machine().withMachine(Chassis::applied).hash()))
          .startsWith(release.hashes.replica());
      assertHoldsAccounts(release, node);
    }
  }

  @ParameterizedTest
  @MethodSource("withAndWithoutReplay")
  void aVoterReadsItsArchive(StoredRelease release, boolean isReplayed) throws Exception {
    Path directory = Files.move(release.unpack("voter", work), work.resolve("n1"));
    if (isReplayed) {
      forgetLatestState(directory);
    }
    Membership membership = alone(Identity.in(directory).orElseThrow());

    try (RaftNode node = start(directory, membership, TRADING)) {
      assertThat(hex(node.machine().withMachine(Chassis::applied).hash()))
          .startsWith(release.hashes.voter());
      if (isReplayed) {
        assertThat(hex(node.monitor().hashAt(release.backup.index())))
            .isEqualTo(release.backup.hash());
      }
      assertHoldsAccounts(release, node);
    }
    assertReadsTheArchive(release, directory);
  }

  @ParameterizedTest
  @EnumSource
  void aBackupIsRestoredAndReadsItsArchive(StoredRelease release) throws Exception {
    Path data = work.resolve("data");

    assertThat(
            BackupMain.commandLine()
                .execute(
                    "restore",
                    release.unpack("backup", work).toString(),
                    "--data",
                    data.toString()))
        .isZero();

    Path directory = data.resolve("n1");
    Identity identity = Identity.in(directory).orElseThrow();
    Membership membership = alone(identity);
    try (RaftNode node = start(directory, membership, TRADING)) {
      assertThat(hex(node.machine().withMachine(Chassis::applied).hash()))
          .isEqualTo(release.backup.hash());
      assertHoldsAccounts(release, node);
    }
    assertReadsTheArchive(release, directory);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVoterOfFormat9KeepsItsCorrectedRanking(boolean isReplayed) throws Exception {
    Path directory = ReleasedData.unpack("../0.4.0/voter.zip", work);
    if (isReplayed) {
      forgetLatestState(directory);
      forgetLatestState(directory); // The backup took a snapshot after the correction, too.
    }
    Path group = Directories.inside(directory.resolve("raft")).get(0);
    assertThat(Incarnation.recorded(Optional.empty(), group))
        .contains(new Incarnation(0xb51daece06d35L, 1));

    assertHoldsCorrectedRanking(directory, "041604cbeee57e61");
  }

  @Test
  void aBackupOfFormat9KeepsItsCorrectedRanking() throws Exception {
    Path folder = ReleasedData.unpack("../0.4.0/backup.zip", work.resolve("backup"));
    Path data = work.resolve("data");

    assertThat(
            BackupMain.commandLine()
                .execute("restore", folder.toString(), "--data", data.toString()))
        .isZero();

    assertHoldsCorrectedRanking(data.resolve("n1"), "ac47058ea0282716");
  }

  @Test
  void aRestoredNodeKnowsItsVoters() throws Exception {
    Path directory = ReleasedData.unpack("../0.4.0/restored.zip", work);

    assertThat(Identity.in(directory).orElseThrow().voters()).containsExactly("n1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJarInFormat9KeepsItsClaims(boolean isReplayed) throws Exception {
    Path directory = ReleasedData.unpack("../0.4.0/locks.zip", work);
    Plugged locks = Plugged.of(ReleasedData.storedJar(directory));
    if (isReplayed) {
      forgetLatestState(directory);
    }

    try (RaftNode node = start(directory, alone(Identity.in(directory).orElseThrow()), locks);
        StateView view = node.machine().view()) {
      assertThat(hex(view.applied().hash())).startsWith("86a076bb537359da");
      assertThat(ask("locks.HoldsRequest", "lock: 'door' owner: 'ada'", locks, view))
          .isEqualTo("token: 1\nheld: true\n");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVoterOfFormat10KeepsItsClassAndItsMove(boolean isReplayed) throws Exception {
    Path directory = ReleasedData.unpack("../0.5.0/voter.zip", work);
    if (isReplayed) {
      forgetLatestState(directory);
    }
    Moves moves = alone(Identity.in(directory).orElseThrow()).moves();
    moves.open(directory, Set.of());
    assertThat(moves.home().map(Member::addresses)).contains("127.0.0.1:21504/127.0.0.1:21505");
    assertThat(moves.addressOf("n1")).isEqualTo(moves.home());
    assertThat(moves.recorded("n1").orElseThrow().getLogIndex()).isEqualTo(102);

    assertHoldsClass(directory, "a0363d7b4663bbc9");
  }

  @Test
  void aBackupOfFormat10KeepsItsClass() throws Exception {
    Path folder = ReleasedData.unpack("../0.5.0/backup.zip", work.resolve("backup"));
    Path data = work.resolve("data");

    assertThat(
            BackupMain.commandLine()
                .execute("restore", folder.toString(), "--data", data.toString()))
        .isZero();

    assertHoldsClass(data.resolve("n1"), "04859cefa3963cd2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJarInFormat10KeepsItsFirstLogIndex(boolean isReplayed) throws Exception {
    Path directory = ReleasedData.unpack("../0.5.0/bookstore.zip", work);
    Plugged bookstore = Plugged.of(ReleasedData.storedJar(directory));
    if (isReplayed) {
      forgetLatestState(directory);
    }

    try (RaftNode node = start(directory, alone(Identity.in(directory).orElseThrow()), bookstore);
        StateView view = node.machine().view()) {
      assertThat(hex(view.applied().hash())).startsWith("2a165a9283204409");
      assertThat(StoredCode.digestIn(view)).startsWith("48fcdb63d955");
      assertThat(StoredCode.firstIndexIn(view)).hasValue(1);
    }
  }

  private void assertHoldsClass(Path directory, String hash) throws Exception {
    Membership membership = alone(Identity.in(directory).orElseThrow());
    // As with --override-moves, because the port that the node has moved to may be in use.
    membership.moves().open(directory, Set.of("n1"));
    try (RaftNode node = start(directory, membership, TRADING);
        StateView view = node.machine().view()) {
      assertThat(hex(view.applied().hash())).startsWith(hash);
      assertThat(Student.of(view, "s1"))
          .extracting(Student::name, Student::number, Student::group)
          .containsExactly("Student One", "001", "Group A");
      assertThat(AccessReader.user(view, "s1").codeEndMillis()).isEqualTo(1_800_371_728_293L);
      assertThat(ArchiveState.in(view).deletedUpTo()).isEqualTo(149);
      assertThat(Retention.in(view).setting().periodMillis()).isEqualTo(60_000);
      Queries queries = new Queries(view);
      assertThat(queries.ask(GetRulesRequest.getDefaultInstance(), Rules.parser()))
          .extracting(Rules::getPositionLimitPercent, Rules::getContestName)
          .containsExactly(50, "Example Cup");
      assertThat(queries.orders("carol", ""))
          .extracting(Order::getId, Order::getFillPriceCents)
          .containsExactly(tuple("120b1eg28e0-39-1", 19_84L));
      ListTransfersRequest transfers = ListTransfersRequest.newBuilder().setUser("carol").build();
      assertThat(queries.ask(transfers, TransferPage.parser()).getTransfersList())
          .extracting(Transfer::getId, Transfer::getTakenBack)
          .containsExactly(tuple("120b1eg28e0-32-1", true));
      assertThat(AccountReader.summary(view, "carol").cashCents()).isEqualTo(9_960_32);
    }
  }

  private void assertHoldsCorrectedRanking(Path directory, String hash) throws Exception {
    try (RaftNode node = start(directory, alone(Identity.in(directory).orElseThrow()), TRADING);
        StateView view = node.machine().view()) {
      assertThat(hex(view.applied().hash())).startsWith(hash);
      GetRankingRequest ranking = GetRankingRequest.newBuilder().setFinal(true).build();
      assertThat(new Queries(view).ask(ranking, RankingPage.parser()).getAccountsList())
          .extracting(each -> each.getPortfolio().getValueCents())
          .containsExactly(502_032L);
    }
  }

  private static void assertHoldsAccounts(StoredRelease release, RaftNode node) {
    assertThat(node.machine().withMachine(Chassis::rowForm)).isEqualTo(release.format);
    try (StateView view = node.machine().view()) {
      assertThat(AccountReader.summary(view, "alice").cashCents()).isEqualTo(100_000);
      Summary bob = AccountReader.summary(view, "bob");
      assertThat(bob.cashCents()).isEqualTo(151_500);
      assertThat(bob.holdings()).containsExactly(new Summary.HoldingLine("ABC", 50, 50, 0, 99_200));
      if (release == StoredRelease.FORMAT_7) {
        // Two shares were bought at 19.84, and an open order reserves three cents.
        assertThat(AccountReader.summary(view, "carol").cashCents()).isEqualTo(496_029);
      }
      if (release == StoredRelease.FORMAT_8) {
        // That order has expired at the close, where ABC was at 18.84.
        assertThat(AccountReader.summary(view, "carol").cashCents()).isEqualTo(496_032);
        GetRankingRequest ranking = GetRankingRequest.newBuilder().setFinal(true).build();
        assertThat(new Queries(view).ask(ranking, RankingPage.parser()).getAccountsList())
            .extracting(each -> each.getPortfolio().getValueCents())
            .containsExactly(10_000L, 499_800L, 245_000L);
      }
    }
  }

  private void assertReadsTheArchive(StoredRelease release, Path directory) throws Exception {
    ArchivePolicy moved =
        ArchivePolicy.newBuilder()
            .setTo(release.unpack("archive", work).toString())
            .setAfterMillis(Duration.ofDays(365).toMillis())
            .build();
    try (NodeCluster cluster = NodeCluster.of(directory)) {
      cluster.startAll();
      String id = cluster.leader();
      assertThat(cluster.ingress(id).archive().state().watermark())
          .isEqualTo(release.backup.archivedIndex());
      ClientOptions options =
          ClientOptions.of(List.of(cluster.endpoint(id))).withDeadline(PATIENCE);
      try (AccessClient operator = AccessClient.connect(options);
          RialtoClient client = RialtoClient.connect(options)) {
        assertThat(operator.call(ArchiveGrpc.getSetArchiveMethod(), moved).getCode())
            .isEqualTo(ResultCode.OK);

        assertThat(dump(client, "", release.backup.index()))
            .isEqualTo(Files.readString(release.file("dump.xml")));
        // Only a user's dump reads the segments' indexes.
        assertThat(dump(client, "alice", release.backup.index()))
            .contains(">100.00<", ">900.00<")
            .doesNotContain("bob");
      }
      assertThat(cluster.halts).isEmpty();
    }
  }

  private static String dump(RialtoClient client, String user, long upTo) throws IOException {
    ByteArrayOutputStream dump = new ByteArrayOutputStream();
    client.dumpLog(user, upTo, dump);
    return dump.toString(StandardCharsets.UTF_8);
  }

  /**
   * Deletes the live state and the snapshot taken at the stop, so that the log is applied again.
   */
  private static void forgetLatestState(Path directory) throws IOException {
    Directories.deleteFully(directory.resolve("live"));
    Path latest;
    try (Stream<Path> files = Files.walk(directory)) {
      latest =
          files
              .filter(file -> file.getParent().endsWith("sm"))
              .max(Comparator.comparingLong(ReleasedDataTest::snapshotIndex))
              .orElseThrow();
    }
    Directories.deleteFully(latest);
  }

  private static long snapshotIndex(Path snapshot) {
    String termAndIndex = snapshot.getFileName().toString();
    return Long.parseLong(termAndIndex.substring(termAndIndex.indexOf('_') + 1));
  }

  private static Member onFreePort(String id) {
    return new Member(
        id, new Member.Address("127.0.0.1", FreePorts.next()), new Member.Address("127.0.0.1", 1));
  }

  private static Membership alone(Identity identity) {
    return new Membership(
        identity.clusterId(), identity.nodeId(), List.of(onFreePort(identity.nodeId())));
  }

  /** A node that leads has applied its whole log, and without an ingress it adds no tick. */
  private RaftNode start(Path directory, Membership membership, HostedMachine machine)
      throws Exception {
    RaftNode node = open(directory, membership, machine);
    await().atMost(PATIENCE).until(() -> node.machine().leadership().leading());
    return node;
  }

  private RaftNode open(Path directory, Membership membership, HostedMachine machine)
      throws Exception {
    Identity.claim(directory, membership.clusterId(), membership.nodeId(), false);
    RaftNode node =
        new RaftNode(
            directory,
            membership,
            RaftSettings.standard(),
            StoreOptions.standard(),
            machine,
            failStop,
            UnaryOperator.identity());
    node.start();
    return node;
  }

  private void assertHoldsAccountsAndUsers(RaftNode node) {
    try (StateView view = node.machine().view()) {
      assertThat(AccountReader.summary(view, "alice").cashCents()).isEqualTo(100_000);
      Summary bob = AccountReader.summary(view, "bob");
      assertThat(bob.cashCents()).isEqualTo(5_860);
      assertThat(bob.holdings()).containsExactly(new Summary.HoldingLine("ABC", 10, 10, 0));
      assertThat(AccessReader.state(view).isClosed()).isTrue();
      List<User> users = new ArrayList<>();
      AccessReader.users(view, users::add);
      assertThat(users)
          .extracting(User::id, User::role, User::isDisabled)
          .containsExactlyInAnyOrder(
              tuple("root", Role.ADMINISTRATOR, false), tuple("alice", Role.TRADER, false));
    }
  }

  private static void assertUsersLogIn(Path directory) throws Exception {
    try (NodeCluster cluster = NodeCluster.of(directory)) {
      cluster.startAll();
      Channel channel = cluster.channel(cluster.leader());
      for (String user : List.of("root", "alice")) {
        await()
            .atMost(PATIENCE)
            .pollInSameThread()
            .untilAsserted(() -> assertThat(logIn(channel, user)).isEqualTo(ResultCode.OK));
      }
      assertThat(cluster.halts).isEmpty();
    }
  }

  private static ResultCode logIn(Channel channel, String user) {
    return AccessGrpc.newBlockingStub(channel)
        .withDeadlineAfter(PATIENCE.toSeconds(), SECONDS)
        .logIn(LogInRequest.newBuilder().setUser(user).setPassword("correct horse battery").build())
        .getCode();
  }

  private static String lookUp(int item, Plugged bookstore, StateView view) throws IOException {
    return ask("bookstore.LookupRequest", "item: " + item, bookstore, view);
  }

  private static String ask(String type, String fields, Plugged machine, StateView view)
      throws IOException {
    Contract.Method query = machine.contract().query(type);
    Message.Builder request = query.request().newBuilderForType();
    TextFormat.merge(fields, request);
    Context context = new Context(view.applied().logTimeMillis(), "", true, 1);
    Answer answer = machine.query(MachineCalls.of(request.build()), context, view);
    return TextFormat.printer()
        .printToString(query.parseReply(PluggedReply.bytesOf(answer.body())));
  }

  private static String hex(byte[] hash) {
    return HexFormat.of().formatHex(hash);
  }
}
