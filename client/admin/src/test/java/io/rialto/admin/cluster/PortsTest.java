package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortsTest {

  @Test
  void freePortsAreDifferentAndBelowThoseOfOutgoingConnections() throws ClusterException {
    assertThat(Ports.free(20))
        .doesNotHaveDuplicates()
        .allMatch(port -> port >= 17_000 && port < 32_000);
  }

  @Test
  void aPortIsGivenOutOnceAlthoughNobodyListensOnItYet() throws IOException {
    int port = Ports.free(1).get(0);

    assertThat(Ports.isFree(Programs.loopback(port))).isTrue();
    assertThat(Ports.lease(port)).isFalse();
    assertThat(Ports.forConsole()).isNotEqualTo(Ports.forConsole());
  }

  @Test
  void aPortOnWhichSomebodyListensIsNotFree() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(Ports.isFree(Programs.loopback(socket.getLocalPort()))).isFalse();
    }
  }

  @Test
  void aConsoleGetsItsRememberedPortWhileThatIsFree(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("port");
    int first = Ports.forConsole(file);
    assertThat(Ports.forConsole(file)).isNotEqualTo(first);
    assertThat(file).hasContent(Integer.toString(first));

    Files.writeString(file, Integer.toString(ClusterLimits.CONSOLE_PORT_LAST));
    assertThat(Ports.forConsole(file)).isEqualTo(ClusterLimits.CONSOLE_PORT_LAST);
  }
}
