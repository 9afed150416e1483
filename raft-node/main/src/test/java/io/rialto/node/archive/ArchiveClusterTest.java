package io.rialto.node.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.node.NodeCluster;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.raft.StateView;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.ReadLogRequest;
import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.archive.ArchiveStatus;
import io.rialto.proto.archive.GetArchiveRequest;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.proto.trading.WatchRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Three real nodes archive to a folder. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchiveClusterTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private Path work;
  private NodeCluster cluster;
  private long first;
  private long last;
  private String everyones;
  private String bobs;

  @BeforeAll
  void archive(@TempDir Path directory) throws IOException {
    work = directory;
    cluster = new NodeCluster(work, NODES.toArray(String[]::new));
    cluster.startAll();
    first = cluster.execute(TestNode.add("alice", 1)).getLogIndex();
    for (int i = 1; i <= 30; i++) {
      last = cluster.execute(TestNode.add(i % 3 == 0 ? "bob" : "alice", i)).getLogIndex();
    }
    everyones = dump("n1", "");
    bobs = dump("n1", "bob");
    archiveTo("first");
    awaitDeleted(last);
  }

  @AfterAll
  void stop() {
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  private RialtoClient client(String node) {
    return RialtoClient.connect(
        ClientOptions.of(List.of(cluster.endpoint(node))).withDeadline(PATIENCE));
  }

  private AccessReply set(String to) {
    try (RialtoClient client = client("n1")) {
      ArchivePolicy policy = ArchivePolicy.newBuilder().setTo(to).setAfterMillis(1_000).build();
      return client.access().call(ArchiveGrpc.getSetArchiveMethod(), policy);
    }
  }

  private void archiveTo(String folder) {
    assertThat(set(work.resolve(folder).toString()).getCode()).isEqualTo(ResultCode.OK);
  }

  private void awaitDeleted(long index) {
    await().atMost(PATIENCE).until(() -> NODES.stream().noneMatch(node -> hasRow(node, index)));
  }

  private boolean hasRow(String node, long index) {
    try (StateView view = cluster.node(node).machine().view()) {
      return view.applied().index() < index || view.get(Table.AUDIT, Keys.audit(index)) != null;
    }
  }

  private String dump(String node, String user) throws IOException {
    ByteArrayOutputStream xml = new ByteArrayOutputStream();
    try (RialtoClient client = client(node)) {
      client.dumpLog(user, last, xml);
    }
    return xml.toString(StandardCharsets.US_ASCII);
  }

  @Test
  void dumpsAreTheSameToTheByteAndPagesAddUp() throws IOException {
    assertThat(dump("n2", "")).isEqualTo(everyones).contains("<funds>0.30<");
    assertThat(dump("n2", "bob")).isEqualTo(bobs);

    List<String> lines = new ArrayList<>();
    try (RialtoClient client = client("n2")) {
      for (long[] from = {last + 1}; from[0] > 0; ) {
        ByteArrayOutputStream xml = new ByteArrayOutputStream();
        client.dumpLog(
            DumpLogRequest.newBuilder()
                .setUser("bob")
                .setLatestEntries(3)
                .setUpToLogIndex(from[0] - 1)
                .build(),
            header -> from[0] = header.getFromLogIndex(),
            xml);
        assertThat(events(xml.toString(StandardCharsets.US_ASCII))).hasSizeLessThanOrEqualTo(6);
        lines.addAll(0, events(xml.toString(StandardCharsets.US_ASCII)));
      }
    }
    assertThat(lines).isEqualTo(events(bobs));
  }

  private static List<String> events(String xml) {
    return xml.lines().filter(line -> line.startsWith("  <")).toList();
  }

  @Test
  void aWatchFromBelowTheWatermarkStartsAgain() {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(cluster.endpoint("n1")).usePlaintext().build();
    try {
      WatchRequest request =
          WatchRequest.newBuilder()
              .setAfterLogIndex(first)
              .setClusterLife(cluster.status("n1").getClusterLife())
              .build();
      assertThat(TradingGrpc.newBlockingStub(channel).watch(request).next().getBeginsAnew())
          .isTrue();
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void nothingIsDeletedWhileAVoterIsDownAndALostObjectIsNamed() throws IOException {
    cluster.stop("n3");
    long index = cluster.execute(TestNode.add("carol", 1)).getLogIndex();
    await()
        .atMost(PATIENCE)
        .until(() -> cluster.ingress("n1").archive().state().confirmed().size() == 2);
    assertThat(cluster.ingress("n1").archive().state().watermark()).isLessThan(index);
    cluster.start("n3");
    awaitDeleted(index);

    Path object = oldestEvents();
    byte[] bytes = Files.readAllBytes(object);
    Files.write(object, Arrays.copyOf(bytes, bytes.length / 2));
    assertThatThrownBy(() -> dump("n3", "")).hasMessageContaining(object + " is damaged");
    Files.delete(object);
    assertThatThrownBy(() -> dump("n3", "")).hasMessageContaining(object + " is missing");
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(cluster.status("n1").getProblemsList())
                    .anyMatch(problem -> problem.getCause().equals("archive")));
    Files.write(object, bytes);

    archiveTo("second");
    awaitDeleted(cluster.execute(TestNode.add("carol", 2)).getLogIndex());
    assertThat(dump("n3", "")).isEqualTo(everyones);
    await().atMost(PATIENCE).until(() -> status().getEarlierStores(0).getCanBeRetired());
    assertThat(oldestEvents()).startsWith(work.resolve("second")).hasBinaryContent(bytes);
  }

  private ArchiveStatus status() throws IOException {
    try (RialtoClient client = client("n1")) {
      return client
          .access()
          .list(ArchiveGrpc.getGetArchiveMethod(), GetArchiveRequest.getDefaultInstance())
          .get(0);
    }
  }

  private Path oldestEvents() throws IOException {
    try (Stream<Path> files = Files.list(Path.of(status().getPolicy().getTo(), "audit"))) {
      return files
          .filter(file -> file.toString().endsWith(".events.zst"))
          .sorted()
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  void theAccessLogIsReadFromTheArchive() throws IOException {
    try (RialtoClient client = client("n1")) {
      ReadLogRequest latest = ReadLogRequest.newBuilder().setLatest(10).build();
      long index = client.access().list(AccessGrpc.getReadLogMethod(), latest).get(0).getLogIndex();
      await()
          .atMost(PATIENCE)
          .until(() -> cluster.ingress(cluster.leader()).archive().state().watermark() >= index);

      assertThat(client.access().list(AccessGrpc.getReadLogMethod(), latest).get(0).getDetail())
          .startsWith("archive to " + work.resolve("first"));
    }
  }

  @Test
  void aStoreThatCannotBeUsedIsRefused() throws IOException {
    Path file = Files.writeString(work.resolve("file"), "mine");
    for (String to :
        List.of("relative", "gs://bucket", "s3://Bucket", "s3://bucket/../a", file.toString())) {
      assertThat(set(to).getCode()).as(to).isEqualTo(ResultCode.INVALID_ARGUMENT);
    }
  }
}
