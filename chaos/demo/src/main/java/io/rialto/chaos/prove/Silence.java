package io.rialto.chaos.prove;

import io.rialto.workloads.FinishedCommand;
import io.rialto.workloads.ReplayListener;
import io.rialto.workloads.ReplayProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Hears the answers of a run, and for how long there was none. Called by the replay's one thread.
 */
final class Silence implements ReplayListener {

  /**
   * @param answered commands
   * @param silenceMillis the longest time without an answer
   * @param underWayThen how many commands waited when it began
   */
  record State(long answered, int underWay, long silenceMillis, int underWayThen) {}

  private final List<FinishedCommand> finished = new ArrayList<>();
  private final Consumer<State> screen;
  private long latestNanos;
  private long longestNanos;
  private int underWay;
  private int underWayThen;

  /**
   * @param screen told about ten times a second
   */
  Silence(Consumer<State> screen) {
    this.screen = screen;
  }

  @Override
  public void finished(FinishedCommand command) {
    finished.add(command);
    if (command.isAnswered()) {
      latestNanos = latestNanos == 0 ? command.startNanos() : latestNanos;
      silentUntil(command.endNanos());
      latestNanos = Math.max(latestNanos, command.endNanos());
    }
  }

  private void silentUntil(long nanos) {
    if (nanos - latestNanos > longestNanos) {
      longestNanos = nanos - latestNanos;
      underWayThen = underWay;
    }
  }

  @Override
  public void progress(ReplayProgress now) {
    underWay = now.inFlight();
    if (underWay > 0) {
      // It begins with the first command.
      latestNanos = latestNanos == 0 ? System.nanoTime() : latestNanos;
      silentUntil(System.nanoTime());
    }
    screen.accept(state());
  }

  State state() {
    return new State(
        finished.stream().filter(FinishedCommand::isAnswered).count(),
        underWay,
        TimeUnit.NANOSECONDS.toMillis(longestNanos),
        underWayThen);
  }

  List<FinishedCommand> finished() {
    return finished;
  }
}
