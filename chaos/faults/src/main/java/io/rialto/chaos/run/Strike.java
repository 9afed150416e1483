package io.rialto.chaos.run;

import io.rialto.chaos.fault.FaultKind;
import java.util.List;

/**
 * When a fault was at work, and on whom. Injecting and healing both wait for nodes, so it may have
 * shown from {@code fromMillis} to {@code healedMillis}, and is certain only from {@code
 * injectedMillis} to {@code healingMillis}.
 */
record Strike(
    FaultKind kind,
    List<String> members,
    long fromMillis,
    long injectedMillis,
    long healingMillis,
    long healedMillis) {

  boolean mayShowAt(long millis) {
    return fromMillis <= millis && millis < healedMillis;
  }

  boolean isCertainAt(long millis) {
    return injectedMillis <= millis && millis < healingMillis;
  }

  /** Whether it ends or pauses the processes that it hits. */
  boolean stopsProcesses() {
    return MeantExits.hasAny(kind) || kind == FaultKind.SHORT_PAUSE || kind == FaultKind.LONG_PAUSE;
  }

  /** A node and this fault, for people. */
  String on(String node) {
    return node + " " + kind.word();
  }
}
