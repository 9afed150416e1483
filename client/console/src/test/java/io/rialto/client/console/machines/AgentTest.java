package io.rialto.client.console.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.console.view.MachineView;
import io.rialto.client.console.web.Router;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The line that the page shows, typed in a shell. */
@Timeout(60)
class AgentTest {

  private static final long NOW = 1_800_000_000_000L;

  @Tag("full")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "the agent reads Linux's /proc")
  @Test
  void aMachineIsSeenWithinSecondsAndMissedOnceItsKeyIsRevoked(@TempDir Path folder)
      throws Exception {
    assumeThat(Path.of("/usr/bin/curl")).as("needs curl").exists();
    MachineDesk desk = new MachineDesk();
    MachineReports reports =
        new MachineReports(
            desk, MachineKeys.of(folder.resolve("keys")), new AgentScript(() -> ""), "", List.of());
    Server server = new Server(new InetSocketAddress("127.0.0.1", 0));
    server.setHandler(
        new Handler.Wrapper(new Router(reports.routes())) {
          @Override
          public boolean handle(Request request, Response response, Callback callback)
              throws Exception {
            return reports.admit(request) && super.handle(request, response, callback);
          }
        });
    server.start();
    String line = reports.invite("http://127.0.0.1:" + server.getURI().getPort());
    Process shell = new ProcessBuilder("sh", "-c", line).inheritIO().start();
    try {
      MachineView machine =
          await()
              .atMost(Duration.ofSeconds(20))
              .until(() -> desk.views(System.currentTimeMillis()), views -> !views.isEmpty())
              .get(0);
      assertThat(machine.answers()).isTrue();
      assertThat(machine.load().memory()).isBetween(0.0, 1.0);
      assertThat(machine.load().disk()).isBetween(0.0, 1.0);
      // The shell goes on reporting, over the request that it has open.
      Files.writeString(folder.resolve("keys.revoked"), machine.id());
      await()
          .atMost(Duration.ofSeconds(20))
          .until(() -> !desk.views(System.currentTimeMillis()).get(0).answers());
    } finally {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly().waitFor();
    }
    server.stop();
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://a$(id)", "http://a;id", "http://a b", "http://a'", "", "ftp://a"})
  void whatIsMoreThanAnAddressDoesNotReachAShell(String address) throws IOException {
    assertThatThrownBy(() -> new AgentScript(() -> "").line(address, "x"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void whatIsNoFigureIsPassedOverAndWhatIsNoObjectRefused() throws IOException {
    MachineDesk desk = new MachineDesk();
    desk.heard(
        "id",
        "<b>name</b>",
        "{\"memoryBytes\":8,\"memoryUsedBytes\":2,\"uptimeMillis\":\"no\",\"other\":1}"
            .getBytes(StandardCharsets.UTF_8),
        NOW);
    assertThat(desk.views(NOW).get(0).load().memory()).isEqualTo(0.25);
    for (String line : new String[] {"", "[]", "5", "{", "memoryBytes 8"}) {
      assertThatThrownBy(() -> desk.heard("id", "name", line.getBytes(StandardCharsets.UTF_8), NOW))
          .as(line)
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void theScriptIsOneFunctionThatIsCalledInItsLastLine() throws IOException {
    List<String> lines =
        Files.readAllLines(
            Path.of("src/main/resources/io/rialto/client/console/machines/agent.sh"));
    assertThat(lines.get(lines.size() - 1)).isEqualTo("rialto_agent \"$@\"");
    assertThat(lines.stream().filter(line -> line.matches("[a-z].*")).toList())
        .as("outside functions nothing else is done")
        .allMatch(line -> line.endsWith("() {") || line.startsWith("rialto_agent"));
  }
}
