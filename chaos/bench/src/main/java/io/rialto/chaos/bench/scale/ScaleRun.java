package io.rialto.chaos.bench.scale;

import io.rialto.chaos.bench.BenchException;
import io.rialto.chaos.bench.scale.ScaleOutcome.Sample;
import io.rialto.chaos.bench.scale.ScaleOutcome.Window;
import io.rialto.chaos.terminal.ProgressScreen;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The phases of the load, and the autoscaler's loop beside them. One thread. */
final class ScaleRun {
  private static final int SYNC_SECONDS = 5;
  private static final Duration WAIT_MAX = Duration.ofMinutes(5);

  private final ScalePlan plan;
  private final Gateways gateways;
  private final Locust locust;
  private final ProgressScreen screen;
  private final Autoscaler autoscaler;
  private final List<Sample> samples = new ArrayList<>();
  private boolean isAutoscaling;
  private int settledSeconds;

  ScaleRun(ScalePlan plan, Gateways gateways, Locust locust, ProgressScreen screen) {
    this.plan = plan;
    this.gateways = gateways;
    this.locust = locust;
    this.screen = screen;
    this.autoscaler = new Autoscaler(plan.gatewaysMax(), plan.step().dividedBy(2));
  }

  /** Returns what the fewest gateways serve under their quota, per second. */
  double calibrate() throws IOException, InterruptedException {
    screen.event("the users log in, and the nodes warm up");
    await(
        "the users to log in",
        () ->
            !samples.isEmpty()
                && samples.get(samples.size() - 1).second().traders() == plan.users());
    locust.offer(0);
    pass(plan.step().toSeconds());
    gateways.holdToQuotas();
    await("the quotas", gateways::areSettled);
    return measure(plan.step().toSeconds() / 3).served();
  }

  /** The fewest gateways, at a rate that is meant to be too high for them. */
  Window control(double rate) throws IOException, InterruptedException {
    screen.event(
        "control run: " + gateways.count() + " gateways, " + Math.round(rate) + " requests/s");
    locust.offer(rate);
    return measure(plan.step().toSeconds());
  }

  void ramp(double from, double to) throws IOException, InterruptedException {
    screen.event("from " + Math.round(from) + " to " + Math.round(to) + " requests/s");
    long steps = plan.step().toSeconds();
    for (int step = 1; step <= steps; step++) {
      locust.offer(from + (to - from) * step / steps);
      pass(1);
    }
  }

  void setAutoscaling(boolean isOn) {
    isAutoscaling = isOn;
    settledSeconds = 0;
  }

  void awaitGateways(int count) throws IOException, InterruptedException {
    await(
        "the autoscaler to choose " + count + " gateways",
        () -> gateways.count() == count && gateways.areSettled());
  }

  /** Needs the most gateways, and leaves all of them serving. */
  Comparison compare() throws IOException, InterruptedException {
    screen.event(
        "alternating between " + ScalePlan.GATEWAYS_MIN + " and " + gateways.count() + " gateways");
    Comparison comparison =
        Comparison.measure(
            gateways.count(),
            slots -> {
              gateways.routeTo(slots);
              return measure(plan.step().toSeconds() / 5);
            });
    gateways.routeTo(slot -> true);
    return comparison;
  }

  /** The autoscaler must be off: both read the gateways' CPU time. */
  private Window measure(long seconds) throws IOException, InterruptedException {
    pass(2);
    int from = samples.size() - 1;
    gateways.utilization();
    pass(seconds);
    return Window.of(samples.subList(from, samples.size()), gateways.utilization());
  }

  /** Ends the load; returns all its seconds. */
  List<Sample> finish() throws IOException, InterruptedException {
    record(locust.stop());
    return List.copyOf(samples);
  }

  private void record(List<Locust.Second> seconds) {
    seconds.forEach(second -> samples.add(new Sample(second, gateways.count())));
  }

  private void await(String what, BooleanSupplier condition)
      throws IOException, InterruptedException {
    long endNanos = System.nanoTime() + WAIT_MAX.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - endNanos > 0) {
        throw new BenchException("waited " + WAIT_MAX.toSeconds() + " s in vain for " + what);
      }
      pass(1);
    }
  }

  void pass(long seconds) throws IOException, InterruptedException {
    for (int second = 0; second < seconds; second++) {
      record(locust.next());
      gateways.look();
      if (isAutoscaling) {
        autoscale();
      }
    }
  }

  /** As Kubernetes does, it does not go by instances that are starting. */
  private void autoscale() throws IOException {
    settledSeconds = gateways.areSettled() ? settledSeconds + 1 : 0;
    if (settledSeconds % SYNC_SECONDS != 1) {
      return;
    }
    double utilization = gateways.utilization();
    int count = gateways.count();
    int desired =
        settledSeconds == 1
            ? count
            : autoscaler.desired(count, utilization, System.currentTimeMillis());
    if (desired != count) {
      screen.event(
          Math.round(100 * utilization) + " % of the quota is used: " + desired + " gateways");
      gateways.scaleTo(desired);
    }
  }
}
