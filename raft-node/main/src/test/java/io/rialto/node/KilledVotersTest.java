package io.rialto.node;

import static io.rialto.node.raft.InProcessCluster.PATIENCE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterables;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.rialto.machine.plugin.Contract;
import io.rialto.node.directory.DataFile;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.raft.Archive;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.ratis.LogScan;
import io.rialto.node.store.Directories;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens what three killed voters of each release left, on other ports than they had. The README in
 * {@code released/voters} says what their logs hold.
 */
@Tag("P3")
@Tag("full")
class KilledVotersTest {
  private static final Path FIXTURES = ReleasedData.FOLDER.resolve("voters");

  @TempDir Path work;

  private NodeCluster cluster;

  static IntStream formats() {
    return IntStream.rangeClosed(4, 10);
  }

  static IntStream formatsOutsideTheGate() {
    return formats().skip(1);
  }

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
      assertThat(cluster.halts).isEmpty();
      assertThat(cluster.restarts).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("formats")
  void theLogsEndAtDifferentIndexes(int format) throws IOException {
    Archive.unpack(FIXTURES.resolve("format-" + format + ".zip"), work);

    assertThat(lastLogIndex("n2")).isStrictlyBetween(lastLogIndex("n3"), lastLogIndex("n1"));
  }

  @Tag("suite-repair")
  @ParameterizedTest
  @MethodSource("formats")
  void threeVotersKeepTheirBalancesAndTakeADeposit(int format) throws Exception {
    unpack("format-" + format);
    cluster.startAll();

    long index = deposit();

    assertBalances(index, "n1", "n2", "n3");
    assertSameHash(index);
    assertThat(cluster.status("n3").getRowForm()).isEqualTo(10);
  }

  @Test
  void twoVotersOfTheFirstReleaseDoSoWithoutTheLongestLog() throws Exception {
    twoVotersDoSoWithoutTheLongestLog(4);
  }

  @Tag("suite-repair")
  @ParameterizedTest
  @MethodSource("formatsOutsideTheGate")
  void twoVotersDoSoWithoutTheLongestLog(int format) throws Exception {
    unpack("format-" + format);
    cluster.start("n2");
    cluster.start("n3");

    long index = deposit();
    assertBalances(index, "n2", "n3");

    cluster.start("n1");
    assertBalances(index, "n1");
    assertSameHash(index);
    try (StateView view = cluster.node("n1").machine().view()) {
      assertThat(AccountReader.summary(view, "dave")).as("the uncommitted deposit").isNull();
    }
  }

  @Tag("suite-repair")
  @ParameterizedTest
  @ValueSource(ints = {4, 5, 6, 7, 8, 9})
  void theOthersGoOnIfTheLeaderHaltsAtTheRaise(int format) throws Exception {
    unpack("format-" + format);
    CompletableFuture<String> halted = new CompletableFuture<>();
    cluster.beforeApply =
        (id, entry) -> {
          if (entry.rowForm() == 10 && entry.server().equals(id) && halted.complete(id)) {
            throw new IllegalStateException("halts at the raise");
          }
        };
    cluster.startAll();
    String leader = halted.get(PATIENCE.toSeconds(), SECONDS);
    await().atMost(PATIENCE).until(() -> !cluster.halts.isEmpty());
    cluster.stop(leader);
    assertThat(cluster.halts).allMatch(halt -> halt.startsWith(leader));
    cluster.halts.clear();

    long index = deposit();

    cluster.start(leader);
    assertBalances(index, "n1", "n2", "n3");
    assertSameHash(index);
  }

  @Tag("suite-repair")
  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void theBookstoreKeepsItsStockWithoutTheLongestLog(int format) throws Exception {
    unpack("bookstore-" + format);
    Code jar = bookstore(format);
    cluster.start("n2", Plugged.of(jar));
    cluster.start("n3", Plugged.of(jar));

    long index = restock(jar);
    cluster.start("n1", Plugged.of(jar));

    assertStock(jar, index);
    assertThat(stock(jar, 4)).as("without the uncommitted restock").isEqualTo(5);
    assertInForce(jar);
  }

  @Tag("suite-repair")
  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void theBookstoreIsRaisedWithAnotherJarConfigured(int format) throws Exception {
    unpack("bookstore-" + format);
    Code jar = bookstore(format);
    Code other = withComment(jar);
    List.of("n1", "n2", "n3").forEach(id -> cluster.start(id, Plugged.of(other)));

    assertStock(jar, restock(jar));
    assertInForce(format == 5 ? other : jar);
  }

  private static Code withComment(Code jar) {
    byte[] bytes = Arrays.copyOf(jar.bytes(), jar.bytes().length + 1);
    // The low byte of the comment's length, which ends a zip file without one.
    bytes[bytes.length - 3] = 1;
    return new Code(bytes);
  }

  private long restock(Code jar) throws IOException {
    Contract.Method restock = Plugged.of(jar).contract().command("bookstore.RestockRequest");
    return execute(
        Command.newBuilder().setUser("bob").setCall(call(restock, "item: 1 copies: 100")).build());
  }

  private void assertStock(Code jar, long index) throws Exception {
    // A node answers no read before it has caught up, which can be after that index.
    cluster.awaitReady();
    assertSameHash(index);
    assertThat(List.of(stock(jar, 1), stock(jar, 2), stock(jar, 3))).containsExactly(119, 10, 26);
  }

  private void assertInForce(Code jar) {
    assertThat(cluster.status("n1").getRowForm()).isEqualTo(10);
    assertThat(cluster.status("n1").getMachine().getDigest()).isEqualTo(jar.digest());
  }

  @Tag("P1")
  @Tag("suite-repair")
  @Test
  void aRebuildThatBeganWithoutAVoteFloorGetsOneAndEnds() throws Exception {
    unpack("rebuild-7");
    // The mark's addresses win over --members.
    Path mark = DataFile.REBUILDING.in(cluster.directoryOf("n3"));
    String voters =
        cluster.members().stream()
            .map(member -> member.id() + "=" + member.addresses())
            .collect(Collectors.joining(","));
    Files.writeString(mark, Files.readString(mark).replaceAll("voters=.*", "voters=" + voters));

    assertThat(mark).content().doesNotContain("term=");
    cluster.start("n1");
    cluster.start("n2");
    long index = deposit();

    cluster.open("n3");
    // A leader would fill the log at once, which lifts the floor.
    cluster.stop("n1");
    cluster.stop("n2");
    cluster.launch("n3");
    cluster.awaitStart("n3");
    assertThat(cluster.node("n3").storage().voteFloor().isRefilling()).as("has a floor").isTrue();

    // The only election needs the vote of n3.
    cluster.start("n1");
    assertBalances(index, "n1", "n3");
    cluster.start("n2");
    assertSameHash(deposit());
    await().atMost(PATIENCE).until(() -> Files.notExists(mark));
    assertThat(cluster.directoryOf("n3")).isDirectoryContaining("glob:**/kept-*");
  }

  private void unpack(String fixture) throws Exception {
    Archive.unpack(FIXTURES.resolve(fixture + ".zip"), work);
    cluster = NodeCluster.of(work.resolve("n1"), "n2", "n3");
  }

  /** The jar that wrote the fixture. */
  private Code bookstore(int format) throws IOException {
    return format == 5
        ? new Code(Files.readAllBytes(ReleasedData.file("bookstore.jar")))
        : ReleasedData.storedJar(StoredRelease.FORMAT_6.unpack("bookstore", work));
  }

  private long lastLogIndex(String id) throws IOException {
    Path group = Iterables.getOnlyElement(Directories.inside(work.resolve(id).resolve("raft")));
    return LogScan.check(DataFile.LOG.inGroup(group)).lastIndex();
  }

  private long deposit() {
    return execute(TestNode.add("alice", 1));
  }

  private long execute(Command command) {
    cluster.awaitReady();
    Reply reply = cluster.execute(command);
    assertThat(reply.getCode()).isEqualTo(ResultCode.OK);
    return reply.getLogIndex();
  }

  /** With the cent of {@link #deposit}, whose log index this is. */
  private void assertBalances(long index, String... ids) throws Exception {
    for (String id : ids) {
      awaitApplied(id, index);
      try (StateView view = cluster.node(id).machine().view()) {
        assertThat(List.of("alice", "bob", "carol"))
            .as("the cash on %s", id)
            .map(user -> AccountReader.summary(view, user).cashCents())
            .containsExactly(100_001L, 25_700L, 3_000L);
      }
    }
  }

  private void assertSameHash(long index) throws Exception {
    for (String id : List.of("n2", "n1", "n3")) {
      awaitApplied(id, index);
      assertThat(cluster.node(id).monitor().hashAt(index))
          .as("the hash of %s", id)
          .isNotEmpty()
          .isEqualTo(cluster.node("n2").monitor().hashAt(index));
    }
  }

  private void awaitApplied(String id, long index) throws Exception {
    cluster.node(id).machine().whenApplied(index).get(PATIENCE.toSeconds(), SECONDS);
  }

  /** As n1 has it. */
  private Object stock(Code jar, int item) throws Exception {
    Contract.Method lookup = Plugged.of(jar).contract().query("bookstore.LookupRequest");
    QueryRequest request =
        QueryRequest.newBuilder()
            .setCall(call(lookup, "item: " + item))
            .setConsistency(Consistency.STALE)
            .build();
    QueryReply reply = cluster.futures("n1").query(request).get();
    assertThat(reply.getCode()).as(reply.getMessage()).isEqualTo(ResultCode.OK);
    Message book = lookup.parseReply(reply.getBody());
    return book.getField(book.getDescriptorForType().findFieldByName("stock"));
  }

  private static MachineCall call(Contract.Method method, String fields) throws IOException {
    Message.Builder request = method.request().newBuilderForType();
    TextFormat.merge(fields, request);
    return MachineCalls.of(request.build());
  }
}
