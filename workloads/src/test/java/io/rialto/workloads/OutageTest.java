package io.rialto.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.ResultCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class OutageTest {

  @Test
  void neitherIdleTimeNorARefusalIsAnOutage() {
    Outage outage = new Outage();
    long now = System.nanoTime();
    long hour = Duration.ofHours(1).toNanos();
    outage.landed(ResultCode.OK, now - 9 * hour, now - 9 * hour);
    assertThat(outage.hasLasted(Duration.ZERO)).isFalse();

    outage.landed(ResultCode.UNAVAILABLE, now - 2 * hour, now - hour);
    outage.landed(ResultCode.NOT_LEADER, now - hour, now);
    assertThat(outage.hasLasted(Duration.ofHours(2))).isTrue();
    assertThat(outage.hasLasted(Duration.ofHours(3))).isFalse();

    outage.landed(ResultCode.QUOTE_UNAVAILABLE, now - hour, now);
    assertThat(outage.hasLasted(Duration.ZERO)).isFalse();
  }

  @Test
  void anOutageEndsAReplayWithEveryLineCountedAndWhatArrivedUnknown(@TempDir Path folder)
      throws Exception {
    Path file = Files.writeString(folder.resolve("workload.txt"), "ADD,a,1\n".repeat(1_000));
    Duration patience = Duration.ofSeconds(2);
    ReplayOptions options =
        ReplayOptions.standard().withRate(5).withPatience(patience).withDump(folder.resolve("log"));
    ScriptedTrading server = new ScriptedTrading();
    server.answer(command -> new CompletableFuture<>());
    server.resolve(sequence -> server.of(ResultCode.UNAVAILABLE));
    ClientOptions node = ClientOptions.of(List.of(server.endpoint())).withDeadline(patience);
    try (RialtoClient client = RialtoClient.connect(node);
        WorkloadReader source = WorkloadReader.open(file)) {
      ReplayReport report =
          new Replayer(client, source, options, ReplayListener.NONE).runUntilOutage(patience);

      assertThat(report.unknown())
          .isBetween((long) server.arrivals.size(), (long) options.window());
      assertThat(report.unknown() + report.givenUp()).isEqualTo(1_000);
      assertThat(report.dumpFailure()).isPresent();
    } finally {
      server.stop();
    }
  }
}
