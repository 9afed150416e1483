package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lock service's guarantees, on real processes. */
@Tag("full")
class LocksIT {
  private static final int LEASE_MILLIS = 15_000;

  private LinkedCheckout checkout;
  private Contract contract;

  @BeforeEach
  void selectTheFormat() throws Exception {
    checkout = LinkedCheckout.make();
    contract = BuiltPrograms.find().machine("locks").contract();
  }

  /** The model must be told of each outage and each step of expiry. */
  @Tag("extended")
  @Test
  void itPassesARunOfEverything() throws Exception {
    assertThat(checkout.ok("rialto", "chaos", "--machine", "locks")).contains("PASS: ");
  }

  @Tag("suite-clients")
  @Test
  void aLeaseOutlastsALossOfQuorumAndNoTokenRepeatsAfterARestore() throws Exception {
    long lastToken;
    rialto("cluster up --machine locks --no-console --data .rialto/first");
    try (RialtoClient client = connect("first")) {
      rialto("backup kept");
      long token = acquire(client, "ada");
      ScheduledExecutorService keeper = Executors.newSingleThreadScheduledExecutor();
      try {
        var unused =
            keeper.scheduleWithFixedDelay(
                () -> client.execute(command("Renew", "ada", "")), 0, 1, TimeUnit.SECONDS);
        rialto("cluster kill n1");
        rialto("cluster kill n2");
        long overMillis = System.currentTimeMillis() + LEASE_MILLIS;
        await("the outage is longer than the lease")
            .atMost(Duration.ofMinutes(1))
            .until(() -> System.currentTimeMillis() > overMillis);
        rialto("cluster restart n1");

        assertThat(acquire(client, "ada")).isEqualTo(token);
      } finally {
        keeper.shutdownNow();
      }
      lastToken = acquire(client, "bob");
    } finally {
      rialto("cluster down");
    }

    rialto("restore kept --data .rialto/second");
    rialto("cluster up --no-console --data .rialto/second --machine .rialto/second/machine.jar");
    try (RialtoClient client = connect("second")) {
      assertThat(acquire(client, "cy")).isGreaterThan(lastToken);
    } finally {
      rialto("cluster down");
    }
  }

  private long acquire(RialtoClient client, String owner) {
    Reply reply =
        client.execute(command("Acquire", owner, "lease_millis: " + LEASE_MILLIS)).reply();
    assertThat(reply.getCode()).as(reply.getMessage()).isEqualTo(ResultCode.OK);
    Message claim = contract.command("locks.AcquireRequest").parseReply(reply.getBody());
    return (Long) claim.getField(claim.getDescriptorForType().findFieldByName("token"));
  }

  private Command command(String method, String owner, String more) {
    try {
      return Commands.call(
          owner,
          TextFormat.parse(
              "lock: 'door' owner: '" + owner + "' " + more,
              contract.command("locks." + method + "Request").request().getClass()));
    } catch (TextFormat.ParseException e) {
      throw new UncheckedIOException(e);
    }
  }

  private RialtoClient connect(String cluster) throws IOException {
    return RialtoClient.connect(ClusterFile.load(checkout.path(cluster)).clientOptions());
  }

  private void rialto(String words) throws IOException, InterruptedException {
    checkout.ok("rialto", words.split(" ", -1));
  }
}
