package io.rialto.node.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.Messages;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.raft.apply.EntryEncoder;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.access.AccessEvent;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.ReadLogRequest;
import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.archive.ArchiveStatus;
import io.rialto.proto.archive.GetArchiveRequest;
import io.rialto.proto.archive.RetentionPolicy;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.DumpLogChunk;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.WatchRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What readers get once alice's first deposit has expired. Her later ones, and bob's, have not. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RetainedHistoryTest {
  private static final long WATERMARK = 3;
  private static final String DELETION =
      "the retention period of 1m has deleted the events up to log index 3";

  private final List<LogEntry> log = new ArrayList<>();
  private final long beganMillis = System.currentTimeMillis() - 200_000;
  private TestNode node;
  private RialtoClient client;

  private record Dump(DumpLogChunk header, String xml) {}

  @BeforeAll
  void start() {
    ClusterLife life = new ClusterLife(7, ClusterLife.FIRST_SESSION_MIN, false);
    log.add(
        EntryEncoder.encode(
            new Entry(1, 1, life, 10, null, "n1", beganMillis, List.of(), List.of()), 10));
    append(deposit("alice", 111));
    append(new Operation.SetRetention(60_000));
    for (int tick = 0; tick < 14; tick++) {
      append();
    }
    append(new Operation.SetRetention(0));
    append(deposit("alice", 222), deposit("bob", 333));
    append(deposit("alice", 444));
    node = new TestNode(new HostedTrading(MachineLimits.standard()), log);
    client =
        RialtoClient.connect(
            ClientOptions.of(List.of(node.endpoint)).withDeadline(TestNode.PATIENCE));
    await()
        .atMost(TestNode.PATIENCE)
        .until(
            () ->
                node.machine.view().applied().index() >= log.size()
                    && node.machine.view().get(Table.AUDIT, Keys.audit(2)) == null);
  }

  @AfterAll
  void stop() {
    client.close();
    node.close();
  }

  private void append(Operation... operations) {
    long millis = beganMillis + 5_000L * log.size();
    log.add(EntryEncoder.encode(new Entry(1, 1, "n1", millis, List.of(), List.of(operations)), 10));
  }

  private static Operation deposit(String user, long cents) {
    return new Operation.RequestCommand(
        "", "", new Command(CommandKind.ADD, user, "", cents, "", 0));
  }

  private static DumpLogRequest.Builder of(String user) {
    return DumpLogRequest.newBuilder().setUser(user);
  }

  private Dump dump(DumpLogRequest.Builder request) throws IOException {
    ByteArrayOutputStream xml = new ByteArrayOutputStream();
    DumpLogChunk[] header = {null};
    client.dumpLog(request.build(), first -> header[0] = first, xml);
    return new Dump(header[0], xml.toString(StandardCharsets.US_ASCII));
  }

  @Test
  void aDumpThatReachesBelowTheWatermarkIsAnError() {
    for (DumpLogRequest.Builder request :
        List.of(
            of(""),
            of("alice"),
            of("alice").setAcceptsLimitedHistory(true),
            of("").setFromLogIndex(WATERMARK),
            of("alice").setLatestEntries(9).setUpToLogIndex(WATERMARK))) {
      assertThatThrownBy(() -> dump(request))
          .hasMessageContaining(DELETION)
          .matches(failure -> Status.fromThrowable(failure).getCode() == Status.Code.DATA_LOSS);
    }
  }

  @Test
  void whatIsRetainedIsLabelledAsSuch() throws IOException {
    Dump dump = dump(of("").setAcceptsDeletedHistory(true));

    assertThat(dump.header.getDeletedUpToLogIndex()).isEqualTo(WATERMARK);
    assertThat(dump.xml)
        .contains("<!-- Incomplete: " + DELETION, "2.22<", "3.33<")
        .doesNotContain("1.11<");
  }

  @Test
  void aRangeOrAUserAboveTheWatermarkIsWhole() throws IOException {
    assertThat(dump(of("").setFromLogIndex(WATERMARK + 1)).xml).contains("2.22<");
    assertThat(dump(of("bob")).xml).contains("3.33<");
    assertThat(dump(of("bob").setAcceptsDeletedHistory(true)))
        .extracting(Dump::xml)
        .asString()
        .doesNotContain("Incomplete");
  }

  @Test
  void theLastPageIsLabelledOrPointsToAPageThatFails() throws IOException {
    DumpLogChunk newest =
        dump(of("alice").setLatestEntries(1).setAcceptsDeletedHistory(true)).header;
    DumpLogChunk last = dump(of("alice").setLatestEntries(9).setAcceptsDeletedHistory(true)).header;
    DumpLogChunk unaware = dump(of("alice").setLatestEntries(9)).header;

    assertThat(List.of(newest, last, unaware))
        .map(header -> List.of(header.getFromLogIndex(), header.getDeletedUpToLogIndex()))
        .containsExactly(
            List.of((long) log.size(), 0L), List.of(0L, WATERMARK), List.of(WATERMARK + 1, 0L));
  }

  private QueryReply events(String user, String after) {
    return client
        .query(
            ListEventsRequest.newBuilder().setUser(user).setAfter(after).build(),
            Consistency.STRICT)
        .join();
  }

  private static EventPage page(QueryReply reply) {
    return Messages.parse(EventPage.parser(), reply.getBody());
  }

  @Test
  void aFeedReportsTheGapAndResumesBehindIt() {
    QueryReply gap = events("alice", "");

    assertThat(List.of(gap, events("", ""))).map(QueryReply::getReason).containsOnly("EVENTS_LOST");
    assertThat(page(gap).getDeletedUpToLogIndex()).isEqualTo(WATERMARK);
    assertThat(page(events("alice", page(gap).getCursor())).getEventsList())
        .map(event -> event.getCashChangeCents())
        .containsExactly(222L, 444L);
    assertThat(page(events("bob", "")).getEventsCount()).isOne();
  }

  @Test
  void aWatchFromBelowTheWatermarkBeginsAgain() {
    WatchRequest request = WatchRequest.newBuilder().setAfterLogIndex(1).setClusterLife(7).build();

    assertThat(node.calls().watch(request).next().getBeginsAnew()).isTrue();
  }

  private List<String> accessLog(int latest) throws IOException {
    ReadLogRequest request = ReadLogRequest.newBuilder().setLatest(latest).build();
    return client.access().list(AccessGrpc.getReadLogMethod(), request).stream()
        .map(AccessEvent::getDetail)
        .toList();
  }

  @Test
  void theAccessLogBeginsWithWhatItLacks() throws IOException {
    assertThat(accessLog(0)).containsExactly(DELETION, "audit retention off");
    assertThat(accessLog(50)).isEqualTo(accessLog(0));
    assertThat(accessLog(1)).containsExactly("audit retention off");
  }

  @Test
  void theStatusNamesTheSettingThatDeleted() throws IOException {
    ArchiveStatus status =
        client
            .access()
            .list(ArchiveGrpc.getGetArchiveMethod(), GetArchiveRequest.getDefaultInstance())
            .get(0);

    assertThat(status.getArchivedLogIndex()).isZero();
    assertThat(status.getRetention().getSetting().getPeriodMillis()).isZero();
    assertThat(status.getRetention().getDeletedLogIndex()).isEqualTo(WATERMARK);
    assertThat(status.getRetention().getDeletedBy().getPeriodMillis()).isEqualTo(60_000);
  }

  @Test
  void anArchiveIsRefusedBeforeItsStoreIsMarked(@TempDir Path store) {
    ArchivePolicy policy =
        ArchivePolicy.newBuilder().setTo(store.toString()).setAfterMillis(1_000).build();

    assertThat(client.access().call(ArchiveGrpc.getSetArchiveMethod(), policy).getMessage())
        .contains("cannot have an archive");
    assertThat(store).isEmptyDirectory();
  }

  @Test
  void aPeriodOutsideTheLimitsIsRefused() {
    for (long millis : List.of(-1L, 59_999L, Long.MAX_VALUE)) {
      RetentionPolicy policy = RetentionPolicy.newBuilder().setPeriodMillis(millis).build();
      assertThat(client.access().call(ArchiveGrpc.getSetRetentionMethod(), policy).getCode())
          .isEqualTo(ResultCode.INVALID_ARGUMENT);
    }
  }
}
