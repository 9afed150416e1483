package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.junit.jupiter.api.Test;

class EngineOrdersTest {
  /** The first request fails, and a second would give a snapshot at index 7. */
  private static long snapshotAfter(IOException failure, Duration left) {
    Iterator<CompletableFuture<Long>> replies =
        List.of(
                CompletableFuture.<Long>failedFuture(failure),
                CompletableFuture.completedFuture(7L))
            .iterator();
    return EngineOrders.retryingEarlyTimeouts(replies::next, System.nanoTime() + left.toNanos())
        .join();
  }

  @Test
  void theTimerOfAnEarlierRequestFailsNoSnapshot() {
    assertThat(snapshotAfter(new TimeoutIOException("early"), Duration.ofHours(1))).isEqualTo(7);
  }

  @Test
  void aRequestsOwnTimeoutAndOtherFailuresAreReported() {
    assertThatThrownBy(() -> snapshotAfter(new TimeoutIOException("late"), Duration.ZERO))
        .hasRootCauseMessage("late");
    assertThatThrownBy(() -> snapshotAfter(new IOException("closed"), Duration.ofHours(1)))
        .hasRootCauseMessage("closed");
  }
}
