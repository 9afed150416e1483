package io.rialto.node.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.node.offline.Watchdog.RuleFailure;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Rules that never return do not hang a recovery. */
class WatchdogTest {
  private final Watchdog watchdog = new Watchdog(Duration.ofMillis(10));
  private final Semaphore end = new Semaphore(0);

  private Void block() throws InterruptedException {
    end.acquire();
    return null;
  }

  @Test
  void workWithoutProgressHangs() {
    assertThatThrownBy(() -> watchdog.run(this::block, () -> 1))
        .isInstanceOfSatisfying(RuleFailure.class, failure -> assertThat(failure.hangs()).isTrue())
        .hasMessageContaining("has not returned");
    end.release();
  }

  @Test
  void slowWorkThatAdvancesIsWaitedFor() throws Exception {
    AtomicLong looks = new AtomicLong();

    watchdog.run(
        this::block,
        () -> {
          if (looks.get() == 6) {
            end.release();
          }
          return looks.incrementAndGet();
        });

    assertThat(looks).hasValueGreaterThan(6);
  }
}
