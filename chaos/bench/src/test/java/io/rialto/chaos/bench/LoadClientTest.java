package io.rialto.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rialto.client.sdk.CommandResult.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** The clock is simulated, and everything runs on the test's thread. */
class LoadClientTest {
  private static final long MILLI = 1_000_000;

  private final AtomicLong nanos = new AtomicLong();
  private final List<Integer> requestSizes = new ArrayList<>();

  private LoadClient client(int inFlightMax, int commandsMax, Consumer<Consumer<Kind>> server) {
    LoadTarget target =
        new LoadTarget() {
          @Override
          public int requestsInFlightMax() {
            return inFlightMax;
          }

          @Override
          public int commandsPerRequestMax() {
            return commandsMax;
          }

          @Override
          public void send(long first, int count, Consumer<Kind> ended) {
            requestSizes.add(count);
            server.accept(ended);
          }

          @Override
          public void close() {}
        };
    return new LoadClient(target, nanos::get);
  }

  @Test
  void aClosedLoopDoesNotCountTheWaitForASlot() {
    Queue<Consumer<Kind>> inFlight = new ArrayDeque<>();
    LoadClient client = client(1, 128, inFlight::add);
    WindowLatencies window = client.beginWindow();

    client.startClosedLoop();
    for (int reply = 0; reply < 3; reply++) {
      assertThat(inFlight).hasSize(1);
      nanos.addAndGet(2 * MILLI);
      inFlight.remove().accept(Kind.DONE);
    }

    Histogram micros = WindowLatencies.micros(List.of(window));
    assertThat(micros.getTotalCount()).isEqualTo(3 * 128);
    assertThat(micros.getMaxValue()).isEqualTo(2_000);
    assertThat(client.counts()).isEqualTo(new LoadCounts(3 * 128, 0, 0, 0));
  }

  @Test
  void aClosedLoopSurvivesRequestsThatFailAtOnce() {
    Queue<LoadClient> self = new ArrayDeque<>();
    self.add(
        client(
            4,
            1,
            ended -> {
              if (requestSizes.size() == 100_000) {
                self.element().stopSending();
              }
              ended.accept(Kind.UNKNOWN);
            }));

    self.element().startClosedLoop();

    assertThat(self.element().counts().failed()).isEqualTo(100_000);
  }

  @Test
  void anOpenLoopCountsAStallForEveryCommandThatWasDueAndSendsThemTogether() {
    Queue<LoadClient> self = new ArrayDeque<>();
    self.add(
        client(
            1,
            128,
            ended -> {
              if (requestSizes.size() == 1) {
                nanos.set(10 * MILLI);
              } else {
                self.element().stopSending();
              }
              ended.accept(Kind.DONE);
            }));
    WindowLatencies window = self.element().beginWindow();

    self.element().runOpenLoop(new Arrivals(0, 1_000, 1, 0));

    assertThat(requestSizes).containsExactly(1, 10);
    Histogram micros = WindowLatencies.micros(List.of(window));
    assertThat(micros.getTotalCount()).isEqualTo(11);
    assertThat(micros.getMean()).isCloseTo(5_000, within(10.0));
  }

  @Test
  void anOverloadedOpenLoopCountsTheWaitOfWhatItNeverSent() {
    Queue<LoadClient> self = new ArrayDeque<>();
    self.add(
        client(
            1,
            1,
            ended -> {
              nanos.set(100 * MILLI);
              self.element().stopSending();
              ended.accept(Kind.DONE);
            }));
    nanos.set(10 * MILLI);
    WindowLatencies window = self.element().beginWindow();
    window.end(20 * MILLI);

    self.element().runOpenLoop(new Arrivals(0, 1_000, 1, 0));

    assertThat(window.unsent()).isEqualTo(10);
    assertThat(WindowLatencies.micros(List.of(window)).getMean()).isCloseTo(85_500, within(100.0));
  }

  @Test
  void aWindowHoldsWhatWasDueInItByMinuteHoweverLateTheReply() {
    long minute = 60_000 * MILLI;
    WindowLatencies window = new WindowLatencies(minute);
    window.end(3 * minute);

    window.answered(minute - 1, minute, 1);
    window.answered(minute, 4 * minute, 2);
    window.answered(2 * minute, 2 * minute + MILLI, 4);
    window.answered(3 * minute, 3 * minute, 8);

    assertThat(WindowLatencies.micros(List.of(window)).getTotalCount()).isEqualTo(6);
    assertThat(WindowLatencies.micros(List.of(window), 0).getTotalCount()).isEqualTo(2);
    assertThat(WindowLatencies.micros(List.of(window), 1).getTotalCount()).isEqualTo(4);
  }

  @Test
  void theFirstSecondsKeepTheSlowestCommandThatWasDueInEach() {
    long second = 1_000_000_000L;
    WindowLatencies window = new WindowLatencies(0);
    window.answered(0, 3 * second, 1);
    window.answered(second / 2, second, 1);
    window.answered(second, 2 * second, 1);
    window.answered(60 * second, 69 * second, 1);

    assertThat(Stream.of(0, 1, 59).map(at -> WindowLatencies.slowestMillis(List.of(window), at)))
        .containsExactly(3_000L, 1_000L, 0L);
  }
}
