package io.rialto.chaos.run;

import io.rialto.chaos.fault.Fault;
import io.rialto.chaos.history.HistoryRecord;
import io.rialto.chaos.history.HistoryWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What is broken, and what was. Thread-safe. */
final class RunFaults {

  private final HistoryWriter history;
  private final Map<Long, RunFault> runFaults = new TreeMap<>();

  /** Faults that began since all was last whole, also those that could not be injected. */
  private int lately;

  RunFaults(HistoryWriter history) {
    this.history = history;
  }

  /** From now on the fault may show, although it is not yet done to the end. */
  synchronized RunFault begin(Fault fault) {
    RunFault runFault = new RunFault(history.nextFault(), fault, System.nanoTime(), 0, 0, 0, 0);
    runFaults.put(runFault.id(), runFault);
    lately++;
    return runFault;
  }

  /** It is known whom it struck. */
  synchronized void struck(RunFault runFault) {
    runFaults.computeIfPresent(runFault.id(), (id, known) -> known.injected(System.nanoTime()));
    Fault fault = runFault.fault();
    history.write(
        new HistoryRecord.FaultBegan(
            history.nanos() - (System.nanoTime() - runFault.fromNanos()),
            runFault.id(),
            fault.kind().word(),
            fault.target().phrase(),
            fault.members(),
            fault.sentence()));
  }

  /** From now on the fault may be gone, although the nodes have not yet recovered. */
  synchronized void healing(RunFault runFault) {
    runFaults.computeIfPresent(runFault.id(), (id, known) -> known.healing(System.nanoTime()));
  }

  /**
   * It is mended; one that was not injected is forgotten.
   *
   * @param failure why it could not be injected or healed; empty if all went well
   */
  synchronized void ended(RunFault runFault, boolean injected, String failure) {
    if (injected) {
      runFaults.computeIfPresent(runFault.id(), (id, known) -> known.healed(System.nanoTime()));
    } else {
      runFaults.remove(runFault.id());
    }
    history.write(new HistoryRecord.FaultEnded(history.nanos(), runFault.id(), failure));
  }

  /**
   * Whether nothing but the latest fault was broken since all was last whole. What is mended
   * already may still stand in its way: a node that has just come back cannot take over yet.
   */
  synchronized boolean isLatestAlone() {
    return lately == 1;
  }

  /** All is whole again. */
  synchronized void recovered() {
    long now = System.nanoTime();
    lately = 0;
    runFaults.replaceAll(
        (id, runFault) -> runFault.recoveredNanos() == 0 ? runFault.recovered(now) : runFault);
  }

  /** Whether a fault that is not yet healed is meant to end a member so. */
  synchronized boolean explain(String member, int exitCode) {
    return runFaults.values().stream()
        .filter(runFault -> runFault.healedNanos() == 0)
        .map(RunFault::fault)
        .anyMatch(
            fault -> fault.members().contains(member) && MeantExits.has(fault.kind(), exitCode));
  }

  /** What is broken now, for people. */
  synchronized List<String> broken() {
    return runFaults.values().stream()
        .filter(runFault -> runFault.healedNanos() == 0)
        .map(runFault -> runFault.fault().sentence())
        .toList();
  }

  /** All that were injected, in their order. */
  synchronized List<RunFault> all() {
    return List.copyOf(runFaults.values());
  }
}
