package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.admin.cluster.MarketPrices;
import io.rialto.client.cli.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code cluster up --prices market}, through changes of source and a restore. */
@Tag("full")
@Tag("suite-console")
class MarketPricesIT {
  private static final String MARKET = "prices from the simulated market";

  private LinkedCheckout checkout;
  private InProcessCli cli;
  private Path directory;

  @AfterEach
  void stop() {
    cli.run("cluster", "down");
  }

  private LinkedCheckout.Ended restart(String... options) {
    cli.run("cluster", "down");
    return cli.run(
        Stream.concat(
                Stream.of("cluster", "up", "--nodes=1", "--no-console", "--data=" + directory),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private Path seedFile() throws IOException {
    return new MarketPrices(ClusterFile.load(directory)).seedFile();
  }

  private void assertPrices(String words, String delayScale) throws IOException {
    await().until(() -> cli.ok("cluster", "status").contains(words));
    long simulator = ClusterFile.load(directory).quoteSimulator().processId();
    assertThat(ProcessHandle.of(simulator).orElseThrow().info().commandLine().orElseThrow())
        .contains("--delay-scale " + delayScale);
  }

  @Test
  void theMarketKeepsItsSeedAndIsNeverTakenForAContest() throws Exception {
    checkout = LinkedCheckout.make();
    cli = new InProcessCli(checkout);
    directory = checkout.path("market");
    assertThat(restart("--prices=market", "--seed=2").exitCode()).isEqualTo(2);
    assertThat(directory).doesNotExist();

    assertThat(restart("--prices=market").exitCode()).isZero();
    assertPrices(MARKET, "0.0");
    String seed = Files.readString(seedFile());
    cli.ok("transfers", "deposit", "alice", "5000");
    cli.ok("quote", "alice", "DIS");
    assertThat(cli.ok("price", "DIS", "--json")).contains("simulated");
    String backup = checkout.path("backup").toString();
    checkout.ok("rialto", "backup", backup);

    assertThat(restart("--contest").words()).contains("not a contest");
    restart("--prices=simulator");
    assertPrices("as the legacy server's", "1.0");
    restart("--prices=market");
    assertPrices(MARKET, "0.0");
    assertThat(seedFile()).hasContent(seed);

    directory = checkout.path("restored");
    checkout.ok("rialto", "restore", backup, "--data", directory.toString());
    assertThat(restart().words()).contains("market-seed to " + seedFile());
    Files.writeString(seedFile(), seed);
    assertThat(restart().words()).doesNotContain("contest");
    assertPrices(MARKET, "0.0");
  }
}
