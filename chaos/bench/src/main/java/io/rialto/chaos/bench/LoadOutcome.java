package io.rialto.chaos.bench;

import java.util.Optional;

/**
 * The result of a load on Rialto.
 *
 * @param trained whether the nodes started with the output of {@code rialto train}
 * @param coldStart what followed the injected fault, if there was one
 */
public record LoadOutcome(
    LoadPlan plan,
    boolean trained,
    LoadPhases phases,
    ThreadNames threadNames,
    Optional<ColdStart> coldStart,
    boolean replicasAgree,
    long elapsedMillis) {

  LoadClients.Window window() {
    return phases.main();
  }

  double commandsPerSecond() {
    return window().answeredPerSecond();
  }

  /** Whether what must hold does. */
  public boolean holds() {
    return replicasAgree && window().counts().answered() > 0;
  }
}
