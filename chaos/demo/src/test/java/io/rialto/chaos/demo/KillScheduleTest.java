package io.rialto.chaos.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class KillScheduleTest {

  @Test
  void oneKillComesInTheMiddleWithCommandsUnderWay() {
    KillSchedule schedule = new KillSchedule(1000, 1, false);
    assertThat(schedule.commandsAllowed()).isEqualTo(750);
    assertThat(schedule.isKillDue(500)).isFalse();
    assertThat(schedule.isKillDue(501)).isTrue();
    assertThat(schedule.isKillDue(502)).isFalse();

    schedule.killed();

    assertThat(schedule.commandsAllowed()).isEqualTo(1000);
  }

  @Test
  @Timeout(30)
  void aKillThatAViewerConfirmsLateWaitsUntilRepliesFlowAgain() throws Exception {
    KillSchedule schedule = new KillSchedule(1200, 2, true);
    assertThat(schedule.commandsAllowed()).isEqualTo(500);
    assertThat(schedule.isKillDue(500)).isTrue();
    FutureTask<Void> confirmation =
        new FutureTask<>(
            () -> {
              schedule.confirmKill(Duration.ofMinutes(1));
              return null;
            });

    new Thread(confirmation).start();

    await().until(() -> schedule.commandsAllowed() == 600);
    assertThat(confirmation).isNotDone();
    assertThat(schedule.isKillDue(501)).isFalse();
    confirmation.get();
    schedule.killed();
    schedule.recovered();
    assertThat(schedule.commandsAllowed()).isEqualTo(900);
  }

  @Test
  @Timeout(30)
  void aConfirmedKillDoesNotWaitIfNoCommandIsLeft() throws InterruptedException {
    KillSchedule schedule = new KillSchedule(2, 1, true);
    assertThat(schedule.isKillDue(2)).isTrue();
    schedule.confirmKill(Duration.ofMinutes(1));
  }

  @Test
  void theNextKillWaitsUntilTheNodeIsBack() {
    KillSchedule schedule = new KillSchedule(900, 2, false);
    assertThat(schedule.isKillDue(301)).isTrue();
    schedule.killed();
    assertThat(schedule.commandsAllowed()).isEqualTo(600);
    assertThat(schedule.isKillDue(600)).isFalse();

    schedule.recovered();

    assertThat(schedule.commandsAllowed()).isEqualTo(750);
    assertThat(schedule.isKillDue(601)).isTrue();
    schedule.killed();
    assertThat(schedule.commandsAllowed()).isEqualTo(900);
  }

  @Test
  void aWorkloadIsNotHeldBackWithoutKillsOrAfterGivingUp() {
    assertThat(new KillSchedule(10, 0, false).commandsAllowed()).isEqualTo(10);
    KillSchedule schedule = new KillSchedule(10, 1, false);
    schedule.giveUp();
    assertThat(schedule.commandsAllowed()).isEqualTo(10);
  }
}
