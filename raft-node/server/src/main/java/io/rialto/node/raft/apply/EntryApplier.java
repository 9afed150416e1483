package io.rialto.node.raft.apply;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.OtherRevisionException;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.jars.TakeoverGate;
import io.rialto.node.store.StoreException;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one committed entry from the log into the store, and halts the node if that fails. {@link
 * MachineHost} calls it on the apply thread and owns the lock; any thread may ask how far it is.
 */
final class EntryApplier {
  private static final Logger LOG = LoggerFactory.getLogger(EntryApplier.class);

  private final EntryDecoder decoder;
  private final Optional<TakeoverGate> gate;
  private final UnaryOperator<Entry> received;
  private final Upkeep upkeep;
  private final LiveState state;
  private final DivergenceDetector divergence;
  private final SnapshotMaker maker;
  private final FailStop failStop;
  private final ApplyFigures figures = new ApplyFigures();
  private volatile Standing standing;

  /** An entry was left out, at a stop or before an install; none behind it may be applied. */
  private volatile boolean hasGap;

  EntryApplier(
      ApplySettings settings,
      LiveState state,
      DivergenceDetector divergence,
      SnapshotMaker maker,
      FailStop failStop) {
    this.decoder = new EntryDecoder(settings.blueprint());
    this.gate = settings.gate();
    this.received = settings.received();
    this.upkeep = settings.upkeep();
    this.state = state;
    this.divergence = divergence;
    this.maker = maker;
    this.failStop = failStop;
  }

  /** Continues from a state that was opened at startup or after an install. */
  void loaded(MachineState opened) throws IOException {
    standing = opened.machine().standing();
    divergence.loaded(standing);
    hasGap = false;
  }

  /** Without the lock, for the gate may wait for other nodes. Null if the entry is left out. */
  Entry admit(long index, long term, LogEntry logged) throws IOException, InterruptedException {
    Entry entry = decoder.decode(index, term, logged);
    if (gate.isEmpty()) {
      return entry;
    }
    Optional<Entry> admitted =
        gate.get().admit(entry, standing, () -> !state.isClosing() && isApplying());
    if (admitted.isEmpty()) {
      hasGap = true;
    }
    return admitted.orElse(null);
  }

  /** With the lock. A replica that has diverged halts before it stores anything. */
  EntryResult apply(
      LogEntry logged, Entry admitted, boolean withBodies, int logBytes, long startNanos)
      throws IOException {
    divergence.compare(logged.getHashReportsList(), standing);
    MachineState open = state.get();
    EntryResult result = open.compute(received.apply(admitted), withBodies);
    Standing after = open.machine().standing();
    if (gate.isPresent()) {
      divergence.haltIf(gate.get().contradiction(result, after.codeDigest()), standing);
      gate.get().applied(result);
    }
    open.store(result);
    if (standing.isOutdated() && !after.isOutdated()) {
      LOG.info(
          "raised the storage format to {} at log index {}",
          Chassis.OLDEST_SERVED_FORM,
          result.index());
    }
    standing = after;
    figures.applied(admitted.operations().size(), System.nanoTime() - startNanos);
    figures.holds(open.machine().openSessions());
    maker.applied(open.writeNanos());
    upkeep.applied(result, logBytes);
    return result;
  }

  /** Halts the node because an entry has failed, and returns what to throw at Ratis. */
  RuntimeException halt(long index, Throwable failure) {
    hasGap = true;
    if (failure instanceof OtherRevisionException e) {
      failStop.halt(ExitCode.IDENTITY, e.getMessage(), null);
      return e;
    }
    if (failure instanceof StoreException e) {
      failStop.halt(ExitCode.STORE, "entry " + index + " could not be stored", e);
      return e;
    }
    String reason = "entry " + index + " could not be applied";
    failStop.halt(ExitCode.APPLY, reason + advice(), failure);
    return new IllegalStateException(reason, failure);
  }

  private String advice() {
    return gate.isEmpty()
        ? ". Keep the data directory; if every node halts here, a corrected release loses nothing"
            + " (docs/operating/recovery.md)"
        : " by the state machine. If the fault is in its jar, start every node with a fixed one"
            + " (docs/operating/state-machines.md)";
  }

  boolean isApplying() {
    return !hasGap && state.isRunning();
  }

  boolean hasGap() {
    return hasGap;
  }

  Standing standing() {
    return standing;
  }

  ApplyFigures figures() {
    return figures;
  }
}
