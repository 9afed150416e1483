package io.rialto.node.sequencer;

import com.google.protobuf.ByteString;
import io.rialto.node.machine.chassis.CodePart;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.proto.cluster.MemberMove;
import io.rialto.proto.log.ClusterLife;
import io.rialto.proto.log.HashReport;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.shape.ShapeLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Puts one log entry together, within the bounds of entries. Used by the sequencer's thread. */
public final class EntryBuilder {
  private static final int TENTH_FORM_VERSION = 7;
  private static final int ELEVENTH_FORM_VERSION = 8;

  /** More than any checked command takes: a call, 64 + 255 + 64 characters, numbers and tags. */
  static final int OPERATION_BYTES_MAX = ShapeLimits.LARGE_CALL_BYTES_MAX + 1_024;

  private final LogEntry.Builder entry;

  /**
   * Lanes take turns until the entry is full, but in it a lane's operations stand together: on each
   * replica an account is then in the processor's caches from the first to the last of them.
   */
  private final Map<Lane, List<Waiting>> byLane = new LinkedHashMap<>();

  private record PlaceListener(Waiting operation, IntConsumer listener) {}

  private final List<PlaceListener> placeListeners = new ArrayList<>();
  private int count;
  private int bytes;
  private boolean hasInput;
  private boolean takesOperations = true;

  EntryBuilder(String server, long stampMillis) {
    entry =
        LogEntry.newBuilder()
            .setFormatVersion(TENTH_FORM_VERSION)
            .setServer(server)
            .setStampMillis(stampMillis);
  }

  long stampMillis() {
    return entry.getStampMillis();
  }

  /** The entry must get no operations, and no input for them. */
  void excludeOperations() {
    takesOperations = false;
  }

  boolean takesOperations() {
    return takesOperations;
  }

  boolean isEmpty() {
    return count == 0
        && !hasInput
        && entry.getHashReportsCount() == 0
        && !entry.hasLife()
        && !entry.getRewindTime()
        && entry.getRowForm() == 0
        && entry.getMachineVersion() == 0;
  }

  /** The storage format once the entry is applied. A release that lacks it halts at the entry. */
  void forFormat(int rowForm) {
    entry.setFormatVersion(
        switch (rowForm) {
          case 10 -> TENTH_FORM_VERSION;
          case 11 -> ELEVENTH_FORM_VERSION;
          default -> throw new IllegalArgumentException("storage format " + rowForm);
        });
  }

  /** The storage format is this one from the entry on. */
  void raiseFormat(int rowForm) {
    entry.setRowForm(rowForm);
  }

  /** The entry sets log time back to its stamp, and must get no operations. */
  void rewindTime() {
    entry.setRewindTime(true);
  }

  /** A life of the cluster begins with the entry. */
  void begin(ClusterLife life) {
    entry.setLife(life);
  }

  /** The rows are this machine's from the entry on. */
  void name(MachineMark machine) {
    entry.setMachine(machine.name()).setMachineVersion(machine.version());
  }

  /** The entry brings a part of a jar, and must get no operations. */
  void carry(CodePart part) {
    excludeOperations();
    entry
        .getJarPartBuilder()
        .setDigest(part.digest())
        .setOffset(part.offset())
        .setContent(ByteString.copyFrom(part.bytes()))
        .setLast(part.isLast());
  }

  boolean carriesJar() {
    return entry.hasJarPart();
  }

  boolean hasRoom() {
    return count < SequencerLimits.ENTRY_OPERATIONS_MAX
        && bytes + OPERATION_BYTES_MAX <= SequencerLimits.ENTRY_BYTES_MAX;
  }

  static int bytesMax(Waiting operation) {
    return operation.operation().hasPutStudents()
        ? SequencerLimits.STUDENTS_BYTES_MAX
        : OPERATION_BYTES_MAX;
  }

  /** Only a part of a class list can take more than {@link #hasRoom} has allowed for. */
  boolean hasRoomFor(Waiting operation) {
    return bytes + operation.bytes() <= SequencerLimits.ENTRY_BYTES_MAX;
  }

  /** The entry, for the caller to add about so many bytes of the state machine's own. */
  public LogEntry.Builder input(int size) {
    hasInput = true;
    bytes += size;
    return entry;
  }

  /** Whether a quote of this size fits, and an operation after it. */
  public boolean hasRoomForQuote(int size) {
    return entry.getQuotesCount() < SequencerLimits.ENTRY_QUOTES_MAX
        && bytes + size + OPERATION_BYTES_MAX <= SequencerLimits.ENTRY_BYTES_MAX;
  }

  /** If an attempt of the command gets into this entry, the listener learns its place, from 1. */
  public void onPlace(Waiting operation, IntConsumer listener) {
    placeListeners.add(new PlaceListener(operation, listener));
  }

  /** Adds the next operation of a lane. */
  void add(Lane lane, Waiting operation) {
    byLane.computeIfAbsent(lane, first -> new ArrayList<>()).add(operation);
    count++;
    bytes += operation.bytes();
  }

  void add(HashReport report) {
    bytes += report.getSerializedSize();
    entry.addHashReports(report);
  }

  void add(MemberMove move) {
    bytes += move.getSerializedSize();
    entry.addMoves(move);
  }

  /** Puts reports from earlier entries in front of the new ones, which may replace them. */
  void repeat(List<HashReport> reports) {
    reports.forEach(report -> entry.addHashReports(0, report));
  }

  /** The operations, in the order of their results. */
  List<Waiting> operations() {
    List<Waiting> operations = new ArrayList<>(count);
    byLane.values().forEach(operations::addAll);
    return operations;
  }

  /** The operations by lane, each lane's in their order. */
  Map<Lane, List<Waiting>> byLane() {
    return Collections.unmodifiableMap(byLane);
  }

  LogEntry build() {
    List<Waiting> operations = operations();
    entry.clearOperations();
    operations.forEach(operation -> entry.addOperations(operation.operation()));
    for (PlaceListener asked : placeListeners) {
      IntStream.range(0, operations.size())
          .filter(index -> asked.operation().isAttemptOf(operations.get(index)))
          .findFirst()
          .ifPresent(index -> asked.listener().accept(index + 1));
    }
    return entry.build();
  }
}
