package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the page "A server for a contest" says, word for word but for the host name and the price
 * source's address. The container has no network, and for a name below localhost Caddy uses its own
 * CA.
 */
@Tag("full")
@Tag("suite-packages")
class ContestServerIT {
  private static final Path PAGE = Path.of("../../docs/operating/contest-server.md");
  private static final Pattern COMMANDS = Pattern.compile("```bash\n(.*?)```", Pattern.DOTALL);
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String ROOT = "root";
  private static final String HOST = "contest.localhost";
  private static final String LINK = "https://" + HOST + "/#login=";
  private static final String CURL =
      "curl --silent --show-error --fail-with-body --max-time 60 --cacert"
          + " /var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt ";

  /** Only an account can ask for a price. */
  private static final String DEPOSIT =
      "{\"command\":\"ADD\",\"user\":\"root\",\"amount\":\"1.00\",\"requestId\":\"deposit\"}";

  @TempDir Path folder;

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void aContestHasHttpsAndReturnsAfterAPowerCutWithItsKey() throws Exception {
    List<String> blocks =
        COMMANDS.matcher(Files.readString(PAGE)).results().map(block -> block.group(1)).toList();
    assertThat(blocks).hasSize(2);
    String volume = "--volume=" + Box.built(".deb") + ":/trial/rialto_trial_all.deb:ro";
    try (Box host = Box.boot(DebianPackageIT.DEBIAN, "--network=none", volume)) {
      eventually(() -> host.ok(ROOT, "systemctl is-active caddy"));
      follow(host, blocks.get(0));
      host.ok(
          ROOT,
          "echo '--delay-scale 0 --http 127.0.0.1:4480' >>/etc/rialto/quote-simulator.conf"
              + " && systemctl enable --now rialto-quote-simulator");
      String secret = secretOf(follow(host, blocks.get(1)));

      eventually(() -> host.ok(ROOT, CURL + LINK + secret));
      assertThat(useLink(host, secret)).contains("\"OK\"");
      assertThat(useLink(host, secret)).contains("WRONG_PASSWORD");
      assertThat(call(host, "command", DEPOSIT)).contains("\"done\"");
      requireLoginAndPrice(host, "IBM");

      host.cutPowerAndBoot();
      eventually(() -> host.ok(ROOT, "systemctl is-active rialto-contest"));
      requireLoginAndPrice(host, "AAPL");
      assertThat(useLink(host, secretOf(follow(host, blocks.get(1))))).contains("\"OK\"");

      host.ok(ROOT, "systemctl stop rialto-contest");
      assertThat(host.ok(ROOT, "journalctl -u rialto-contest"))
          .contains("A login link is not written", "the data stays")
          .doesNotContain("#login=", "your-key");
      String secrets = "-e '#login=' -e your-key /var/lib/rialto/contest";
      assertThat(host.run(ROOT, "grep -rl " + secrets).words()).isEmpty();

      host.ok(ROOT, "mv /var/lib/rialto /var/lib/unmounted");
      assertThat(host.run(ROOT, "systemctl start rialto-contest").exitCode()).isNotZero();
      assertThat(host.ok(ROOT, "journalctl -u rialto-contest")).contains("has had a contest");
      host.ok(ROOT, "test ! -e /var/lib/rialto/contest");
    }
  }

  private String follow(Box host, String block) throws IOException, InterruptedException {
    String commands =
        block
            .replace("contest.example.com", HOST)
            .replace("--prices finnhub", "--prices finnhub --prices-url http://127.0.0.1:4480");
    host.take(Files.writeString(folder.resolve("page.sh"), commands), "/trial/page.sh");
    return host.ok(ROOT, "cd /trial && bash -eux -o pipefail page.sh");
  }

  private static String secretOf(String said) {
    assertThat(said).contains(LINK);
    return said.replaceFirst("(?s).*#login=([\\w-]+).*", "$1");
  }

  private static String useLink(Box host, String secret) throws IOException, InterruptedException {
    return call(host, "use-link", "{\"secret\":\"" + secret + "\"}");
  }

  /** The symbol has had no price, and the quote proxy does not start without its key. */
  private static void requireLoginAndPrice(Box host, String symbol) {
    String quote =
        "{\"command\":\"QUOTE\",\"user\":\"root\",\"symbol\":\"%1$s\",\"requestId\":\"quote-%1$s\"}"
            .formatted(symbol);
    eventually(() -> assertThat(call(host, "who", "{}")).contains("\"root\""));
    eventually(() -> assertThat(call(host, "command", quote)).contains("\"done\"", symbol));
  }

  /** As a browser does, which keeps its cookies. */
  private static String call(Box host, String name, String body)
      throws IOException, InterruptedException {
    return host.ok(
        ROOT,
        CURL
            + "--cookie ~/cookies --cookie-jar ~/cookies --header 'Origin: https://%1$s' --json '%2$s' https://%1$s/call/%3$s"
                .formatted(HOST, body, name));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
  }
}
