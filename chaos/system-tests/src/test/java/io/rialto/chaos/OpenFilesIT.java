package io.rialto.chaos;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.admin.cluster.Ports;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each server runs with 1,024 open files, and gets more connections than that. */
@Tag("full")
@Tag("suite-cluster")
class OpenFilesIT {
  private static final int BURST = 1_050;

  /** What one host gets of 380 and of 47 connections. */
  private static final int CLIENT_SHARE = 333;

  private static final int RAFT_SHARE = 42;

  /** The client preface of HTTP/2, with empty settings. */
  private static final String HTTP2 = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

  @TempDir private Path directory;
  private final List<Socket> sockets = new ArrayList<>();
  private Process process;
  private String client;
  private String raft;
  private String health;

  @BeforeEach
  void choosePorts() throws IOException {
    List<Integer> ports = Ports.free(3);
    client = "127.0.0.1:" + ports.get(0);
    raft = "127.0.0.1:" + ports.get(1);
    health = "127.0.0.1:" + ports.get(2);
  }

  @AfterEach
  void stop() throws Exception {
    closeSockets();
    if (process != null) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void aNodeKeepsWritingWhileAllItsPortsAreFull() throws Exception {
    startNode();
    try (RialtoClient before = RialtoClient.connect(ClientOptions.of(List.of(client)))) {
      deposit(before);
      connect(client, BURST, HTTP2);
      connect(raft, BURST, "");
      connect(health, BURST, "");
      awaitMetric("open", "client", CLIENT_SHARE);
      awaitMetric("refused_total", "raft", BURST - RAFT_SHARE);
      awaitMetric("limit", "health", 47);
      for (int i = 0; i < 60; i++) {
        deposit(before);
      }
    }
    assertThat(log())
        .containsOnlyOnce("too many connections on the client port")
        .containsOnlyOnce("too many connections on the raft port")
        .contains("too many connections on the health port")
        .doesNotContain("Too many open files");

    closeSockets();
    awaitMetric("open", "raft", 0);
    try (RialtoClient after = RialtoClient.connect(ClientOptions.of(List.of(client)))) {
      deposit(after);
    }
  }

  @Test
  @Tag("extended")
  void aNodeClosesLeakedConnections() throws Exception {
    startNode();
    connect(client, CLIENT_SHARE / 2, "");
    connect(client, CLIENT_SHARE, HTTP2);
    awaitMetric("open", "client", CLIENT_SHARE);

    awaitMetric("open", "client", 0);
    try (RialtoClient after = RialtoClient.connect(ClientOptions.of(List.of(client)))) {
      deposit(after);
    }
  }

  @Test
  void aGatewayRefusesAndResumes() throws Exception {
    start(
        "console",
        "console",
        "--port=" + Ports.address(client).getPort(),
        "--endpoints=" + raft,
        "--machine-keys=keys");
    refusesAndResumes();
    assertThat(get(client, "/")).contains("<html");
  }

  @Test
  void aQuoteProxyRefusesAndResumes() throws Exception {
    start("quote-proxy", "quote-proxy", "--listen=" + client, "--source=" + raft, "--data=proxy");
    refusesAndResumes();
  }

  private void refusesAndResumes() throws IOException {
    awaitMetric("limit", "client", 380);
    connect(client, BURST, "");
    awaitMetric("refused_total", "client", BURST - CLIENT_SHARE);
    assertThat(sockets.get(BURST - 1).getInputStream().read()).isEqualTo(-1);
    assertThat(log()).containsOnlyOnce("too many connections");

    closeSockets();
    awaitMetric("open", "client", 0);
    connect(client, 1, "");
    awaitMetric("open", "client", 1);
  }

  private void startNode() throws IOException {
    start(
        "raft-node",
        "--id=n1",
        "--data=n1",
        "--bootstrap",
        "--members=n1=" + raft + "/" + client,
        "--snapshot-entries=20");
    eventually(() -> get(health, "/ready"));
  }

  private void start(String program, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "ulimit -n 1024 && exec \"$@\"", "sh"));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("@" + BuiltPrograms.root().resolve("distribution/jvm/common.flags"));
    command.addAll(List.of("-Xmx256m", "-XX:ActiveProcessorCount=2", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-jar", BuiltPrograms.find().installation().jar(program).toString()));
    command.addAll(List.of(arguments));
    command.add("--health=" + health);
    process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
  }

  private static void deposit(RialtoClient sdk) {
    assertThat(sdk.execute(Commands.add("alice", 1)).kind()).isEqualTo(CommandResult.Kind.DONE);
  }

  private void connect(String endpoint, int count, String greeting) throws IOException {
    for (int i = 0; i < count; i++) {
      Socket socket = new Socket();
      sockets.add(socket);
      socket.setSoTimeout(60_000);
      socket.connect(Ports.address(endpoint));
      socket.getOutputStream().write(greeting.getBytes(US_ASCII));
    }
  }

  private void closeSockets() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private void awaitMetric(String name, String listener, int value) {
    String line = "rialto_connections_" + name + "{listener=\"" + listener + "\"} " + value + ".0";
    eventually(
        () ->
            assertThat(get(health, "/metrics").lines())
                .filteredOn(each -> each.startsWith("rialto_connections_"))
                .contains(line));
  }

  private void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofMinutes(2))
        .failFast(
            () -> {
              assertThat(process.isAlive()).as(log()).isTrue();
            })
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(assertion);
  }

  private static String get(String endpoint, String path) throws IOException {
    try (InputStream page = URI.create("http://" + endpoint + path).toURL().openStream()) {
      return new String(page.readAllBytes(), US_ASCII);
    }
  }

  private String log() throws IOException {
    return Files.readString(directory.resolve("log"));
  }
}
