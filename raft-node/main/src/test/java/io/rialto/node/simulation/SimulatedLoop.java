package io.rialto.node.simulation;

import io.rialto.node.sequencer.EventLoop;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/** The sequencer's event loop on virtual time. It dies and pauses with its process. */
final class SimulatedLoop implements EventLoop {
  private final World world;
  private final NodeProcess process;
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private LongSupplier turn;
  private boolean awake;

  /** When the earliest timer rings; a later one would only cause an idle turn. */
  private long timerMicros = Long.MAX_VALUE;

  SimulatedLoop(World world, NodeProcess process) {
    this.world = world;
    this.process = process;
  }

  @Override
  public void start(LongSupplier sequencersTurn) {
    turn = sequencersTurn;
    setTimer(0);
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (!awake) {
      awake = true;
      process.after(world.chance().between(20, 400), this::run);
    }
  }

  @Override
  public void join(long millis) {
    throw new UnsupportedOperationException("simulated nodes are killed, never stopped");
  }

  private void run() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
    awake = false;
    setTimer(turn.getAsLong() * VirtualTime.MILLIS);
  }

  private void setTimer(long micros) {
    long at = world.time().nowMicros() + micros;
    if (at < timerMicros) {
      timerMicros = at;
      process.after(micros, () -> ring(at));
    }
  }

  private void ring(long at) {
    if (at == timerMicros) {
      timerMicros = Long.MAX_VALUE;
      run();
    }
  }
}
