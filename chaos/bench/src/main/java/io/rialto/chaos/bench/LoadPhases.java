package io.rialto.chaos.bench;

import io.rialto.chaos.bench.LoadClients.Window;
import io.rialto.chaos.bench.plan.LoadExtras;
import io.rialto.chaos.terminal.ProgressScreen;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The measured phases of one run. Rialto and etcd both go through this code.
 *
 * @param fresh the start of the warm-up
 * @param later a second window of the main load
 * @param rates a window for each further rate
 * @param serial one command at a time
 */
record LoadPhases(
    Optional<Window> fresh,
    Window main,
    Optional<Window> later,
    Map<Integer, Window> rates,
    Optional<Window> serial,
    Optional<IdleUse> idle) {

  /** Runs after the main load's windows, while that load continues. */
  interface Epilogue {
    void run(LoadClients clients, Window main) throws IOException, InterruptedException;
  }

  static LoadPhases measure(
      MeasuredSystem system, LoadPlan plan, ProgressScreen screen, Epilogue epilogue)
      throws IOException, InterruptedException {
    LoadExtras extras = plan.extras();
    Usage.Meter meter = () -> Usage.of(system);
    Optional<Window> fresh = Optional.empty();
    Optional<Window> later = Optional.empty();
    Window main;
    try (LoadClients clients = new LoadClients(system.targets(plan), plan, screen)) {
      // The first reading connects and loads classes, which no window should pay for.
      meter.read();
      clients.start();
      if (extras.freshSeconds() > 0) {
        fresh = Optional.of(clients.measure(extras.freshSeconds(), meter));
      }
      clients.warmUp(plan.warmUp().toSeconds() - extras.freshSeconds());
      main = clients.measure(plan.window().toSeconds(), meter);
      if (extras.laterSeconds() > 0) {
        clients.warmUp(extras.laterSeconds());
        later = Optional.of(clients.measure(plan.window().toSeconds(), meter));
      }
      epilogue.run(clients, main);
      clients.drain();
      system.check(clients.counts());
    }
    Map<Integer, Window> rates = new LinkedHashMap<>();
    for (int rate : extras.furtherRates()) {
      screen.event(rate + " per second");
      rates.put(rate, further(system, plan.atRate(rate), screen));
    }
    Optional<Window> serial = Optional.empty();
    if (extras.serialSeconds() > 0) {
      screen.event("one at a time");
      serial = Optional.of(further(system, plan.serial(), screen));
    }
    Optional<IdleUse> idle = Optional.empty();
    if (extras.idleSeconds() > 0) {
      screen.event("idle for " + extras.idleSeconds() + " s");
      idle = Optional.of(IdleUse.measure(system, extras.idleSeconds()));
    }
    return new LoadPhases(fresh, main, later, rates, serial, idle);
  }

  private static Window further(MeasuredSystem system, LoadPlan plan, ProgressScreen screen)
      throws IOException, InterruptedException {
    try (LoadClients clients = new LoadClients(system.targets(plan), plan, screen)) {
      clients.start();
      clients.warmUp(Math.min(plan.warmUp().toSeconds(), BenchLimits.STRETCH_WARM_UP.toSeconds()));
      Window window = clients.measure(plan.window().toSeconds(), () -> Usage.of(system));
      clients.drain();
      system.check(clients.counts());
      return window;
    }
  }
}
