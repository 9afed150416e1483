package io.rialto.node.backup;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.directory.DataFile;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.offline.Scratch;
import io.rialto.node.offline.Watchdog;
import io.rialto.node.offline.Watchdog.RuleFailure;
import io.rialto.node.plugged.SchemaChanges;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.raft.apply.ReplayedState;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.StoreOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Puts a jar in force on a copy of a backup's state, as {@code cluster upgrade} would, and prints
 * what that costs. Log time goes on from the backup's, so that its age expires no rows. Used once.
 *
 * <p>The upgrade entry includes the first {@code timePassed}. Further entries follow, 10 ms of log
 * time apart, while {@code nextDueMillis} says that work is due; a cluster without commands writes
 * at most 100 of them a second. The trial ends where a later time is named. It runs no commands or
 * queries, and calls neither {@code restored} nor {@code resumed}. It keeps up to 5% of the heap
 * for its own report. A nearly full heap can look like a hang, because the JVM spends its time on
 * garbage collection.
 */
final class UpgradeTrial {
  /** More than a survivor space of the serial collector: freeing less makes no room in eden. */
  private static final int RESERVE_BYTES =
      (int) Math.min(Runtime.getRuntime().maxMemory() / 20, 1L << 30);

  private final HostedMachine jar;
  private final Watchdog watchdog;
  private final int stepsMax;
  private final PrintWriter out;

  /** Freed at a failure: a rule may have filled the heap, and the report and cleanup need some. */
  private final AtomicReference<byte[]> reserve = new AtomicReference<>(new byte[RESERVE_BYTES]);

  private record Applied(EntryCost cost, long logTimeMillis, long nextDueMillis) {
    boolean isWorkDue() {
      return nextDueMillis <= logTimeMillis;
    }
  }

  /** At most {@code stepsMax} entries follow that of the upgrade. */
  UpgradeTrial(HostedMachine jar, Watchdog watchdog, int stepsMax, PrintWriter out) {
    this.jar = jar;
    this.watchdog = watchdog;
    this.stepsMax = stepsMax;
    this.out = out;
  }

  /**
   * Blocks until the upgrade has ended. After a hang or a lack of memory the database stays open,
   * so the process should exit.
   *
   * @param temporary where the copy is kept meanwhile
   * @throws IOException also if the jar is refused, fails or does not finish
   */
  void run(Restoration restoration, Moment moment, Path temporary) throws IOException {
    sayHeap();
    try (Scratch work = Scratch.in(temporary, "rialto-upgrade-trial-")) {
      Path group = work.path().resolve("group");
      // The proof of a state replays the log beyond it, so the trial needs a copy of its own.
      Entry upgrade =
          restoration.at(
              moment,
              work.path().resolve("replay"),
              state -> {
                Entry entry = upgradeOf(state);
                state.save(group);
                return entry;
              });
      convertAndClose(
          MachineState.open(
              new LiveDirectory(work.path().resolve("trial")),
              new SnapshotDirectory(DataFile.SNAPSHOTS.inGroup(group)).list().get(0),
              StoreOptions.standard(),
              jar,
              failure -> {}),
          upgrade);
    }
    out.println("the trial succeeded");
  }

  private void sayHeap() {
    // Runtime.maxMemory() is less than -Xmx, by an amount that depends on the collector.
    String bytes =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
            .getVMOption("MaxHeapSize")
            .getValue();
    out.println(
        "heap: "
            + (Long.parseLong(bytes) >> 20)
            + " MB. If the nodes have another, name it, such as RIALTO_JVM_OPTIONS=-Xmx2g");
  }

  private Entry upgradeOf(ReplayedState state) throws IOException {
    try (StateView rows = state.view()) {
      MachineMark mark = MachineMark.in(rows);
      Optional<String> refusal = refusal(mark);
      if (refusal.isPresent()) {
        throw new IOException("the upgrade would be refused: " + refusal.get());
      }
      AppliedMark last = state.applied();
      Code code = jar.code().orElseThrow();
      out.println(
          "backup: " + mark + ", at " + Restoration.describe(state.index(), last.logTimeMillis()));
      out.println(
          "jar "
              + code
              + ": "
              + jar.mark()
              + (mark.equals(jar.mark())
                  ? "; the version is the same, so `upgrade` is not called"
                  : ""));
      saySchemaChanges(StoredCode.in(rows), code);
      return new Entry(
          state.index() + 1,
          last.term(),
          null,
          Chassis.NEWEST_FORM,
          jar.mark(),
          code.part(0, code.bytes().length),
          "",
          last.logTimeMillis(),
          List.of(),
          List.of());
    }
  }

  private void saySchemaChanges(Optional<Code> stored, Code code) {
    if (stored.isEmpty()) {
      out.println("schema not compared: the backup stores no jar");
    } else {
      SchemaChanges.between(stored.get(), code)
          .forEach(change -> out.println("incompatible schema: " + change));
    }
  }

  private Optional<String> refusal(MachineMark rows) {
    if (!rows.name().equals(jar.mark().name())) {
      return Optional.of(
          "the backup is of the state machine "
              + rows.name()
              + ", and the jar holds "
              + jar.mark().name());
    }
    return jar.whyUnfitFor(rows, Chassis.NEWEST_FORM);
  }

  private void convertAndClose(MachineState state, Entry upgrade) throws IOException {
    Applied last;
    try {
      Applied first = apply(state, upgrade);
      out.println("upgrade entry: " + first.cost());
      last = applySteps(state, first);
    } catch (RuleFailure failure) {
      (failure.hangs() ? failure : failure.getCause()).printStackTrace(out);
      // Closing writes the store's buffer, which a lack of memory may have left half changed.
      if (!failure.hangs() && !(failure.getCause() instanceof OutOfMemoryError)) {
        state.close();
      }
      throw new IOException("the trial failed: " + failure.getMessage(), failure);
    }
    state.close();
    if (last.isWorkDue()) {
      throw new IOException(
          "work is still due after " + stepsMax + " further entries, the limit of a trial");
    }
    if (last.nextDueMillis() != Long.MAX_VALUE) {
      out.println(
          "not tried: work that is due "
              + (last.nextDueMillis() - last.logTimeMillis())
              + " ms later");
    }
  }

  private Applied applySteps(MachineState state, Applied upgrade) throws IOException, RuleFailure {
    Applied last = upgrade;
    EntryCost total = EntryCost.NONE;
    EntryCost largest = EntryCost.NONE;
    EntryCost slowest = EntryCost.NONE;
    int steps = 0;
    try {
      for (; last.isWorkDue() && steps < stepsMax; steps++) {
        last = apply(state, tickAfter(state.applied()));
        total = total.plus(last.cost());
        largest = last.cost().bytes() >= largest.bytes() ? last.cost() : largest;
        slowest = last.cost().nanos() >= slowest.nanos() ? last.cost() : slowest;
      }
    } finally {
      if (steps > 0) {
        out.println("further entries: " + steps + ", together " + total);
        out.println("  largest: " + largest);
        out.println("  slowest: " + slowest);
      }
    }
    return last;
  }

  private static Entry tickAfter(AppliedMark last) {
    long stampMillis = last.logTimeMillis() + RuleLimits.DUE_PAUSE_MILLIS_MIN;
    return new Entry(last.index() + 1, last.term(), "", stampMillis, List.of(), List.of());
  }

  private Applied apply(MachineState state, Entry entry) throws IOException, RuleFailure {
    AtomicReference<Applied> applied = new AtomicReference<>();
    try {
      watchdog.run(Executors.callable(() -> measure(state, entry, applied)), () -> 0);
    } finally {
      freeReserveUnless(applied);
    }
    return applied.get();
  }

  private void measure(MachineState state, Entry entry, AtomicReference<Applied> applied) {
    long startNanos = System.nanoTime();
    try {
      EntryResult result = state.apply(entry, false);
      EntryCost cost = EntryCost.of(result.changes(), System.nanoTime() - startNanos);
      applied.set(new Applied(cost, result.logTimeMillis(), result.nextDueMillis()));
    } finally {
      freeReserveUnless(applied);
    }
  }

  /** For {@code finally}: a catch clause would need heap to resolve its class. */
  private void freeReserveUnless(AtomicReference<Applied> applied) {
    if (applied.get() == null) {
      reserve.set(null);
    }
  }
}
