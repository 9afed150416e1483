package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The class paths that the probe must refuse are in .ci/try-applications. */
class LinkageProbeTest {

  @Test
  void theCallReachesTheServerAndReturns() {
    // On a busy host, loading classes can outlast the first call's deadline.
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(LinkageProbe.run().getCode()).isEqualTo(Status.Code.UNIMPLEMENTED));
  }
}
