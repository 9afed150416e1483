package io.rialto.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.metrics.Metrics;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The image's health check, on processes that are written down as Linux shows them. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the script is for Linux containers")
class ContainerHealthTest {
  private static final String NODE = "/opt/rialto/programs/raft-node.jar";
  private static final String PROXY = "/opt/rialto/programs/quote-proxy.jar";

  private static final String CONSOLE = "/opt/rialto/programs/console.jar";

  @TempDir Path processes;

  private void process(int id, String... words) throws IOException {
    Path directory = Files.createDirectories(processes.resolve(Integer.toString(id)));
    Files.writeString(directory.resolve("cmdline"), String.join("\0", words) + "\0");
  }

  private boolean healthy() throws IOException, InterruptedException {
    Process check =
        new ProcessBuilder("bash", "../../distribution/docker/health", processes.toString())
            .inheritIO()
            .start();
    assertThat(check.waitFor(60, TimeUnit.SECONDS)).isTrue();
    return check.exitValue() == 0;
  }

  private static HealthServer node(Health health) throws IOException {
    return new HealthServer(new InetSocketAddress("127.0.0.1", 0), () -> health, new Metrics());
  }

  @Test
  void aNodeIsAskedAlsoWhenTheEnginesOwnInitIsProcessOne() throws Exception {
    try (HealthServer server = node(new Health(List.of(), List.of("starting")))) {
      String[] node = {"java", "-jar", NODE, "node", "--health", "0.0.0.0:" + server.port()};
      process(1, node);
      assertThat(healthy()).isTrue();

      process(1, "/sbin/docker-init", "--", "/opt/rialto/bin/rialto", "node", "--id", "n1");
      process(7, node);
      assertThat(healthy()).isTrue();
    }
  }

  @Test
  void aNodeWhoseEngineIsDeadIsUnhealthy() throws Exception {
    try (HealthServer server = node(new Health(List.of("the engine is dead"), List.of()))) {
      process(1, "/sbin/docker-init", "--", "/opt/rialto/bin/rialto", "node");
      process(7, "java", "-jar", NODE, "node", "--health=127.0.0.1:" + server.port());
      assertThat(healthy()).isFalse();
    }
  }

  @Test
  void aProxyTakesAConnection() throws Exception {
    process(1, "/sbin/docker-init", "--", "/opt/rialto/bin/rialto", "quote-proxy");
    assertThat(healthy()).isFalse();
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      process(
          9, "java", "-jar", PROXY, "quote-proxy", "--listen", "0.0.0.0:" + proxy.getLocalPort());
      assertThat(healthy()).isTrue();
    }
    assertThat(healthy()).isFalse();
  }

  @Test
  void aConsoleTakesAConnectionAtAPortThatItIsToldApart() throws Exception {
    try (ServerSocket console = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(console.getLocalPort());
      process(1, "java", "-jar", CONSOLE, "console", "--listen", "0.0.0.0", "--port", port);
      assertThat(healthy()).isTrue();
    }
    assertThat(healthy()).isFalse();
  }
}
