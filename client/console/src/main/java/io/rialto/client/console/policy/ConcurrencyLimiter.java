package io.rialto.client.console.policy;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Counts what is in flight on each route. Nobody releases a permit, so none can leak: it counts for
 * as long as its holder says that it is in use. Thread-safe.
 */
final class ConcurrencyLimiter {

  /**
   * @param caller a user, a machine or an address
   * @param isAnonymous whether it is an address
   * @param isInUse once false, it stays so
   */
  record Permit(String caller, boolean isAnonymous, BooleanSupplier isInUse) {}

  /** Guarded by this. */
  private final Map<Route, List<Permit>> permits = new EnumMap<>(Route.class);

  /**
   * @param isOpen whether authentication is disabled: every visitor is an administrator then, and
   *     only the total counts
   */
  synchronized boolean tryAcquire(Route route, Permit wanted, boolean isOpen) {
    List<Permit> held = permits.computeIfAbsent(route, first -> new ArrayList<>());
    held.removeIf(permit -> !permit.isInUse().getAsBoolean());
    if (held.size() >= route.inFlightMax || (!isOpen && hasUsedItsShare(route, wanted, held))) {
      return false;
    }
    held.add(wanted);
    return true;
  }

  private static boolean hasUsedItsShare(Route route, Permit wanted, List<Permit> held) {
    long own = held.stream().filter(permit -> permit.caller().equals(wanted.caller())).count();
    long anonymous = held.stream().filter(Permit::isAnonymous).count();
    return own >= route.perCallerMax || (wanted.isAnonymous() && anonymous >= route.anonymousMax);
  }
}
