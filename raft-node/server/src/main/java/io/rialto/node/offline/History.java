package io.rialto.node.offline;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.OtherMachineException;
import io.rialto.node.machine.chassis.OtherRevisionException;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.chassis.StoredCode;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.offline.Watchdog.RuleFailure;
import io.rialto.node.process.Reasons;
import io.rialto.node.raft.apply.ReplayedState;
import io.rialto.node.raft.ratis.StoredLog;
import io.rialto.node.raft.ratis.StoredLog.Range;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.node.store.CheckpointMark;
import io.rialto.node.store.StateStore;
import io.rialto.node.store.StoreException;
import io.rialto.proto.log.JarPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The states that a replica can give: those of its checkpoints, and those that its log leads to
 * from one of them. One thread.
 */
public final class History {
  /** A replay hangs once it has completed neither an entry nor a rule for so long. */
  private static final int OFFLINE_ENTRY_MILLIS_MAX = 30_000;

  /** For the rules of state machines. */
  public static final Watchdog WATCHDOG = new Watchdog(Duration.ofMillis(OFFLINE_ENTRY_MILLIS_MAX));

  /** Newest first. One that turns out to be damaged is taken out. */
  private final List<Checkpoint> checkpoints;

  private final StoredLog log;
  private final Takeovers takeovers;
  private final List<String> damage;
  private final long lastIndex;
  private final long lastTerm;

  /**
   * @param stored of two at one index, the first is preferred
   * @param damage what was left out of them, and why
   */
  public History(List<Checkpoint> stored, StoredLog log, List<String> damage, Takeovers takeovers) {
    this.takeovers = takeovers;
    this.log = log;
    this.damage = new ArrayList<>(damage);
    this.damage.addAll(log.damage());
    checkpoints = new ArrayList<>(stored);
    checkpoints.sort(Comparator.comparingLong(Checkpoint::index).reversed());
    boolean endsWithLog = checkpoints.isEmpty() || log.lastIndex() >= checkpoints.get(0).index();
    lastIndex = endsWithLog ? log.lastIndex() : checkpoints.get(0).index();
    lastTerm = endsWithLog ? log.lastTerm() : checkpoints.get(0).term();
  }

  /** The state after an entry, and the checkpoint that it was replayed from. */
  public record Replay(ReplayedState state, Checkpoint from) implements AutoCloseable {

    /** "the snapshot at 120, and entries 121 to 130 replayed". */
    public String origin() {
      return state.index() == from.index()
          ? from.name()
          : from.name()
              + ", and entries "
              + new Range(from.index() + 1, state.index())
              + " replayed";
    }

    @Override
    public void close() {
      state.close();
    }
  }

  /** The rows of a checkpoint that describe it. */
  public record Header(AppliedMark applied, MachineMark machine, long storageFormat) {
    static Header in(StateReader rows) {
      return new Header(AppliedMark.read(rows), MachineMark.in(rows), Rows.formOf(rows));
    }
  }

  /** An entry makes the state machine throw or hang, as it does on a node. */
  public static final class HaltingEntryException extends IOException {
    private static final long serialVersionUID = 1L;

    HaltingEntryException(long index, String why) {
      super(
          "entry "
              + index
              + " cannot be applied: "
              + why
              + ". The last state before it is --at "
              + (index - 1));
    }
  }

  public StoredLog log() {
    return log;
  }

  public Takeovers takeovers() {
    return takeovers;
  }

  /** The stored ones that are not known to be damaged, newest first. */
  public List<Checkpoint> checkpoints() {
    return List.copyOf(checkpoints);
  }

  /** A sentence for each damaged file that has been found so far. */
  public List<String> damage() {
    return List.copyOf(damage);
  }

  /** Of the last entry that the log or a checkpoint holds; -1 if there is none. */
  public long lastIndex() {
    return lastIndex;
  }

  public long lastTerm() {
    return lastTerm;
  }

  /** The indexes whose state can be made, in order. */
  public List<Range> reachable() {
    return Range.merged(
        bases().stream()
            .map(base -> new Range(Math.max(1, base.index()), log.reachFrom(base.index())))
            .filter(range -> range.first() <= range.last())
            .sorted(Comparator.comparingLong(Range::first))
            .toList());
  }

  public boolean reaches(long index) {
    return reachable().stream().anyMatch(range -> range.contains(index));
  }

  /** "120 to 130, 200", or "none". */
  public static String text(List<Range> ranges) {
    return ranges.isEmpty()
        ? "none"
        : ranges.stream().map(Range::toString).collect(Collectors.joining(", "));
  }

  private List<Checkpoint> bases() {
    List<Checkpoint> bases = new ArrayList<>(checkpoints);
    bases.add(Checkpoint.EMPTY);
    return bases;
  }

  /**
   * The newest checkpoint from which the log leads to an entry.
   *
   * @param latest no later checkpoint is taken
   * @throws IOException if there is none; lists the reachable indexes
   */
  public Checkpoint base(long index, long latest) throws IOException {
    for (Checkpoint base : bases()) {
      if (index > 0 && base.index() <= latest && index <= log.reachFrom(base.index())) {
        return base;
      }
    }
    throw new IOException(
        "log index "
            + index
            + " cannot be reached: it takes a snapshot at or before it, and the log since."
            + damage.stream().map(fault -> " " + fault + ".").collect(Collectors.joining())
            + " Reachable log indexes: "
            + text(reachable()));
  }

  /** What the checkpoints say of themselves, newest first. Reads only a few of their blocks. */
  public Map<Checkpoint, Header> headers(Path work) {
    Map<Checkpoint, Header> headers = new LinkedHashMap<>();
    for (Checkpoint checkpoint : checkpoints()) {
      try {
        headers.put(checkpoint, CheckpointMark.read(checkpoint.layOut(work), Header::in));
      } catch (IOException | StoreException e) {
        discard(checkpoint, e);
      }
    }
    return headers;
  }

  /** Whose rows these are, by the newest checkpoint, or else by the log. */
  public MachineMark machine(Path work) throws IOException {
    for (Header header : headers(work).values()) {
      if (header.applied().index() > 0) {
        return header.machine();
      }
    }
    List<MachineMark> named = new ArrayList<>(List.of(MachineMark.BUILT_IN));
    log.forEach(
        0,
        lastIndex,
        stored ->
            EntryText.parsed(stored)
                .filter(entry -> entry.getMachineVersion() != 0)
                .ifPresent(
                    entry ->
                        named.add(new MachineMark(entry.getMachine(), entry.getMachineVersion()))));
    return named.get(named.size() - 1);
  }

  /** The jar in the newest checkpoint, or else the first in the log; none before format 6. */
  public Optional<Code> storedJar(Path work) throws IOException {
    for (Checkpoint checkpoint : checkpoints()) {
      try (StateStore rows = checkpoint.open(work)) {
        Optional<Code> stored = StoredCode.in(rows.reader());
        if (stored.isPresent()) {
          return stored;
        }
        break;
      } catch (IOException | StoreException e) {
        discard(checkpoint, e);
      }
    }
    ByteString.Output parts = ByteString.newOutput();
    List<Code> whole = new ArrayList<>();
    log.forEach(
        0,
        lastIndex,
        stored ->
            EntryText.parsed(stored)
                .filter(entry -> entry.hasJarPart() && whole.isEmpty())
                .ifPresent(entry -> gather(entry.getJarPart(), parts).ifPresent(whole::add)));
    return whole.stream().findFirst();
  }

  private static Optional<Code> gather(JarPart part, ByteString.Output parts) {
    if (part.getOffset() == 0) {
      parts.reset();
    }
    parts.write(part.getContent().toByteArray(), 0, part.getContent().size());
    return part.getLast()
        ? Optional.of(new Code(parts.toByteString().toByteArray()))
            .filter(code -> code.digest().equals(part.getDigest()))
        : Optional.empty();
  }

  /** Notes that a checkpoint is of no use. */
  public void discard(Checkpoint checkpoint, Exception why) {
    checkpoints.remove(checkpoint);
    damage.add(checkpoint.name() + " cannot be used: " + checkpoint.reason(why));
  }

  /**
   * Makes the state after an entry from the newest checkpoint that allows it. The next entry is not
   * even parsed.
   *
   * @param work a scratch directory, which the caller deletes after closing the state
   */
  public Replay replay(long index, HostedMachine machine, Path work) throws IOException {
    return replay(index, index, machine, work, mark -> {});
  }

  /**
   * The same from a checkpoint that is no later than {@code latest}.
   *
   * @param passed is told the hash before each entry, on another thread
   */
  public Replay replay(
      long index, long latest, HostedMachine machine, Path work, Consumer<AppliedMark> passed)
      throws IOException {
    Replay replay = open(index, latest, machine, work);
    ReplayedState state = replay.state();
    AtomicLong progress = new AtomicLong(state.index() + 1);
    boolean mayClose = true;
    try {
      Path entries = Files.createTempDirectory(work, "log-");
      log.copy(state.index() + 1, index, entries);
      WATCHDOG.run(
          () -> {
            state.replay(
                entries,
                index,
                (next, time) -> {
                  passed.accept(state.applied());
                  progress.set(next);
                  return true;
                });
            return null;
          },
          () -> progress.get() + machine.rulesCompleted());
      mayClose = false;
      return replay;
    } catch (InvalidProtocolBufferException noEntry) {
      throw new HaltingEntryException(state.index() + 1, noEntry.getMessage());
    } catch (RuleFailure failure) {
      mayClose = !failure.hangs();
      Throwable cause = failure.getCause();
      if (cause instanceof StoreException
          || cause instanceof OtherMachineException
          || cause instanceof OtherRevisionException) {
        throw new IOException(Reasons.of(cause), cause);
      }
      throw new HaltingEntryException(progress.get(), failure.getMessage());
    } finally {
      if (mayClose) {
        state.close();
      }
    }
  }

  private Replay open(long index, long latest, HostedMachine machine, Path work)
      throws IOException {
    while (true) {
      Checkpoint base = base(index, latest);
      try {
        Path state = Files.createTempDirectory(work, "state-");
        return new Replay(
            ReplayedState.open(
                machine.with(takeovers), state, base.layOut(work), base.term(), base.index()),
            base);
      } catch (IOException e) {
        if (!checkpoints.contains(base)) {
          throw e;
        }
        discard(base, e);
      }
    }
  }
}
