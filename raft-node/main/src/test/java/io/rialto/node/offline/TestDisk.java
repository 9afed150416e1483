package io.rialto.node.offline;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.rialto.node.Unprivileged;
import io.rialto.node.directory.Identity;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.raft.apply.EntryDecoder;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.StateStore;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.log.HashReport;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import picocli.CommandLine;

/**
 * Writes the data directory of one of three nodes, entry by entry, with the node's own state
 * machine and store. Entry 0 is the configuration, and entry 1 begins storage format 5.
 */
public final class TestDisk implements AutoCloseable {
  public static final HostedMachine TRADING = new HostedTrading(MachineLimits.standard());
  public static final long START_MILLIS = 1_700_000_000_000L;
  private static final String CLUSTER = "rialto";

  public final Path directory;
  public final Path group;
  private final String id;
  private final LiveDirectory live;
  private final MachineState state;
  private final EntryDecoder decoder;
  private final ByteArrayOutputStream segment = new ByteArrayOutputStream();
  private long segmentStart;
  private long index = -1;

  /** How a program ended, and all that it printed. */
  public record Said(int exitCode, String text) {}

  public TestDisk(Path parent, String id) throws IOException {
    this(parent, id, TRADING);
  }

  public TestDisk(Path parent, String id, HostedMachine machine) throws IOException {
    decoder = new EntryDecoder(machine);
    this.id = id;
    directory = Files.createDirectories(parent.resolve(id));
    group = StoredReplica.group(directory, CLUSTER);
    new Identity(CLUSTER, id, UUID.randomUUID(), 0).write(directory);
    StoredReplica.writeTermWithoutVote(group, 1);
    live = new LiveDirectory(directory.resolve("live").resolve(group.getFileName()));
    state = MachineState.open(live, null, StoreOptions.standard(), machine, failure -> {});
    RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
    for (String member : new String[] {"n1", "n2", "n3"}) {
      members.addPeers(
          RaftPeerProto.newBuilder().setId(ratisBytes(ByteString.copyFromUtf8(member))));
    }
    LogEntryProto configuration = write(LogEntryProto.newBuilder().setConfigurationEntry(members));
    Files.write(group.resolve("current/raft-meta.conf"), configuration.toByteArray());
    LogEntry.Builder first = tick();
    first.getLifeBuilder().setId(7).setFirstSession(ClusterLife.FIRST_SESSION_MIN);
    if (!machine.equals(TRADING)) {
      first.setMachine(machine.mark().name()).setMachineVersion(machine.mark().version());
    }
    apply(first);
  }

  /** The next entry, with nothing in it. */
  public LogEntry.Builder tick() {
    return LogEntry.newBuilder()
        .setFormatVersion(2)
        .setServer("n1")
        .setStampMillis(START_MILLIS + 1_000 * (index + 1));
  }

  /** The next entry, with a command. */
  public LogEntry.Builder with(Command.Builder command) {
    LogEntry.Builder entry = tick();
    entry
        .addOperationsBuilder()
        .getRequestCommandBuilder()
        .setRequestId("r" + (index + 1))
        .setCommand(command);
    return entry;
  }

  public LogEntry.Builder add(String user, long cents) {
    return with(Command.newBuilder().setKind(CommandKind.ADD).setUser(user).setAmountCents(cents));
  }

  /** Logs an entry and applies it. */
  public void apply(LogEntry.Builder entry) throws IOException {
    diverge(entry, entry);
  }

  /** Logs one entry and applies another. */
  public void diverge(LogEntry.Builder logged, LogEntry.Builder applied) throws IOException {
    log(logged);
    state.apply(decoder.decode(index, 1, applied.build()), false);
  }

  /** Logs an entry that the node never applies. */
  public void log(LogEntry.Builder entry) throws IOException {
    log(entry.build().toByteString());
  }

  public void log(ByteString content) throws IOException {
    write(
        LogEntryProto.newBuilder()
            .setStateMachineLogEntry(
                StateMachineLogEntryProto.newBuilder().setLogData(ratisBytes(content))));
  }

  private static org.apache.ratis.thirdparty.com.google.protobuf.ByteString ratisBytes(
      ByteString bytes) {
    return org.apache.ratis.thirdparty.com.google.protobuf.ByteString.copyFrom(bytes.toByteArray());
  }

  private LogEntryProto write(LogEntryProto.Builder next) throws IOException {
    LogEntryProto entry = next.setTerm(1).setIndex(++index).build();
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    CodedOutputStream coded = CodedOutputStream.newInstance(frame);
    coded.writeByteArrayNoTag(entry.toByteArray());
    coded.flush();
    CRC32C checksum = new CRC32C();
    checksum.update(frame.toByteArray());
    if (segment.size() == 0) {
      segment.write("RaftLog1".getBytes(StandardCharsets.US_ASCII));
    }
    frame.writeTo(segment);
    segment.write(ByteBuffer.allocate(4).putInt((int) checksum.getValue()).array());
    return entry;
  }

  /** What this node would report of its last applied entry. */
  public HashReport report() {
    return HashReport.newBuilder()
        .setNodeId(id)
        .setLogIndex(state.applied().index())
        .setHash(ByteString.copyFrom(state.applied().hash()))
        .build();
  }

  /** Returns the snapshot's directory. */
  public Path snapshot() throws IOException {
    return state.snapshot(new SnapshotDirectory(group.resolve("sm")), 1, index).directory();
  }

  /** Closes the log's current segment, and returns its file. */
  public Path roll() throws IOException {
    Path file = group.resolve("current/log_" + segmentStart + "-" + index);
    Files.write(file, segment.toByteArray());
    segment.reset();
    segmentStart = index + 1;
    return file;
  }

  /** The file of the segment that was open at the end. */
  public Path openSegment() {
    return group.resolve("current/log_inprogress_" + segmentStart);
  }

  /** Ends as a node does that has just flushed. */
  @Override
  public void close() throws IOException {
    Files.write(openSegment(), Arrays.copyOf(segment.toByteArray(), segment.size() + 64));
    state.close();
  }

  /** Changes rows behind the state machine's back; only after {@link #close}. */
  public StateStore reopen() throws IOException {
    return StateStore.open(live.current(), StoreOptions.standard());
  }

  public static void flipByte(Path file, int offset) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[offset] = (byte) ~bytes[offset];
    Files.write(file, bytes);
  }

  /** Time and contents of all that is below a directory. */
  public static Map<Path, String> fingerprint(Path directory) throws IOException {
    Map<Path, String> all = new TreeMap<>();
    try (Stream<Path> inside = Files.walk(directory)) {
      for (Path path : inside.toList()) {
        int contents = Files.isDirectory(path) ? 0 : Arrays.hashCode(Files.readAllBytes(path));
        all.put(path, Files.getLastModifiedTime(path) + " " + contents);
      }
    }
    return all;
  }

  /** Takes all permissions away until closed. On this thread, that binds root too. */
  public static AutoCloseable deny(Path path) throws IOException {
    Set<PosixFilePermission> before = Files.getPosixFilePermissions(path);
    Files.setPosixFilePermissions(path, Set.of());
    AutoCloseable unprivileged = Unprivileged.enter();
    return () -> {
      unprivileged.close();
      Files.setPosixFilePermissions(path, before);
    };
  }

  /** Runs a program in this process. */
  public static Said run(Object program, Object... arguments) {
    StringWriter said = new StringWriter();
    PrintWriter writer = new PrintWriter(said, true);
    int exitCode =
        new CommandLine(program)
            .setOut(writer)
            .setErr(writer)
            .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    return new Said(exitCode, said.toString());
  }
}
