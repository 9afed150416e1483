package io.rialto.chaos.bench.plan;

import java.util.List;

/**
 * The optional settings and phases of a load. A phase of 0 seconds is left out.
 *
 * @param session whether orders and transfers use sessions instead of {@code client.trading()}
 * @param unary whether commands are sent as unary {@code Execute} calls, without sessions
 * @param delayScale multiplies the simulated quote server's delays
 * @param freshSeconds the start of the warm-up that is measured too
 * @param laterSeconds between the main window and a second one
 * @param furtherRates in commands per second; each gets a window after the main load
 * @param serialSeconds of a closed loop with one command in flight, after those
 * @param idleSeconds without any load, at the end
 */
public record LoadExtras(
    LoadCommands commands,
    boolean session,
    boolean unary,
    double delayScale,
    int freshSeconds,
    int laterSeconds,
    List<Integer> furtherRates,
    int serialSeconds,
    int idleSeconds) {

  public static final LoadExtras NONE =
      new LoadExtras(LoadCommands.WORKLOAD, false, false, 0, 0, 0, List.of(), 0, 0);

  public LoadExtras {
    if (!Double.isFinite(delayScale) || delayScale < 0) {
      throw new IllegalArgumentException("--delay-scale must be 0 or more, not " + delayScale);
    }
    if (unary && session) {
      throw new IllegalArgumentException("--unary and --session exclude each other");
    }
    if (unary && commands != LoadCommands.WORKLOAD) {
      throw new IllegalArgumentException(
          "--unary needs --commands workload: " + commands + " have client ids, not request IDs");
    }
    furtherRates = List.copyOf(furtherRates);
  }

  /** The workload does so by default, and orders and transfers on request. */
  public boolean usesSessions() {
    return session || (commands == LoadCommands.WORKLOAD && !unary);
  }
}
