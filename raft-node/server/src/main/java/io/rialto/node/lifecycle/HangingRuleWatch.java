package io.rialto.node.lifecycle;

import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.process.Schedulers;
import io.rialto.node.statemachine.HostedMachine;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Halts a stopping node once a rule hangs: entries are still applied, so the stop would never end.
 */
public final class HangingRuleWatch implements AutoCloseable {
  private static final long CHECK_MILLIS = 100;

  private final ScheduledExecutorService thread = Schedulers.daemon("rialto-stop-watch");
  private final Future<?> checks;

  public HangingRuleWatch(HostedMachine machine, FailStop failStop) {
    Runnable check =
        () -> {
          if (machine.blocksTheLog()) {
            failStop.halt(ExitCode.APPLY, "a rule hangs, so the node cannot stop cleanly", null);
          }
        };
    checks = thread.scheduleWithFixedDelay(check, 0, CHECK_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    checks.cancel(false);
    thread.shutdown();
  }
}
