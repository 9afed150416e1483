package io.rialto.node.backup;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.rialto.node.ReleasedData;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.main.MachineOption;
import io.rialto.node.offline.NativeCode;
import io.rialto.node.raft.apply.ReplayedState;
import io.rialto.node.raft.ratis.LogPiece;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.Directories;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupPart;
import io.rialto.proto.cluster.BackupRequest;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The history of the cluster that wrote the released backup folder, served as a node would serve it
 * at any of its entries. It has checkpoints at log indexes 55 and 226, and ends with 256.
 */
final class RecordedCluster {
  static final HostedMachine TRADING = new MachineOption().blueprint();
  static final long FIRST = 55;
  static final long SNAPSHOT = 226;
  static final long LAST = 256;

  private final BackupFolder released;
  private final List<BackupContents> backups;
  private final NavigableMap<Long, AppliedMark> states = new TreeMap<>();

  RecordedCluster(Path directory) throws IOException {
    released = new BackupFolder(ReleasedData.unpack("backup.zip", directory.resolve("released")));
    backups = Inventory.of(released, new FileChecks()).backups();
    BackupCheckpoint first = backups.get(0).getCheckpoint();
    Path work = directory.resolve("replayed");
    Inventory.of(released, new FileChecks()).layOut(first, work.resolve("files"));
    NativeCode.load(work);
    try (ReplayedState state =
        ReplayedState.open(
            TRADING, work.resolve("state"), work.resolve("files"), first.getTerm(), FIRST)) {
      for (long index = FIRST; index <= LAST; index++) {
        state.replay(released.log(), index, (next, time) -> true);
        states.put(state.applied().index(), state.applied());
      }
    }
    Directories.deleteFully(work);
  }

  /** What the cluster had applied after an entry. */
  AppliedMark stateAt(long index) {
    return states.floorEntry(index).getValue();
  }

  /** A node that has applied up to an entry and still has all log. */
  Sources at(long applied) {
    return at(applied, FIRST + 1);
  }

  /** The same with its log truncated before an entry. */
  Sources at(long applied, long firstKept) {
    BackupContents any = backups.get(2);
    NodeStatus status =
        NodeStatus.newBuilder()
            .setNodeId(any.getNodeId())
            .setClusterId(any.getClusterId())
            .setClusterLife(any.getClusterLife())
            .setRole(Role.LEADER)
            .setReady(true)
            .setAppliedLogIndex(applied)
            .setSteadyTimeMillis(TestFolder.dayOf(applied).toEpochMilli())
            .build();
    return new Served(status, firstKept);
  }

  /** A node of another cluster. */
  Sources other() throws IOException {
    NodeStatus status = at(LAST).members().get(0).status();
    return new Served(status.toBuilder().setClusterId("other").build(), FIRST + 1);
  }

  private final class Served implements Sources {
    private final NodeStatus status;
    private final long firstKept;

    Served(NodeStatus status, long firstKept) {
      this.status = status;
      this.firstKept = firstKept;
    }

    @Override
    public List<Node> members() {
      return List.of(new Node("in-process", status));
    }

    @Override
    public void logIn() {}

    @Override
    public Iterator<BackupPart> backup(Node node, BackupRequest request) {
      AppliedMark end = stateAt(status.getAppliedLogIndex());
      BackupCheckpoint checkpoint = backups.get(end.index() < SNAPSHOT ? 0 : 2).getCheckpoint();
      long after = request.getAfterLogIndex();
      long first = (after == 0 ? checkpoint.getLogIndex() : after) + 1;
      if (end.index() < request.getMinLogIndex()) {
        throw Status.UNAVAILABLE.withDescription("this node lags").asRuntimeException();
      }
      if (first < firstKept) {
        throw Status.OUT_OF_RANGE.withDescription("no entry " + first).asRuntimeException();
      }
      BackupContents contents =
          backups.get(2).toBuilder()
              .setCheckpoint(checkpoint)
              .setFirstLogIndex(first)
              .setLastLogIndex(end.index())
              .setLastTerm(end.term())
              .setSteadyTimeMillis(status.getSteadyTimeMillis())
              .setLogTimeMillis(end.logTimeMillis())
              .setHash(ByteString.copyFrom(end.hash()))
              .build();
      try {
        return parts(contents, request.getHeldFilesList()).iterator();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private List<BackupPart> parts(BackupContents contents, List<ByteString> held)
      throws IOException {
    List<BackupPart> parts = new ArrayList<>();
    parts.add(BackupPart.newBuilder().setContents(contents).build());
    for (BackupFile file : contents.getCheckpoint().getFilesList()) {
      if (!held.contains(file.getSha256())) {
        add(parts, file, ByteString.copyFrom(Files.readAllBytes(released.place(file))));
      }
    }
    for (LogSegment segment : released.logFiles()) {
      long first = Math.max(segment.start(), contents.getFirstLogIndex());
      LogPiece piece =
          LogPiece.cut(
              Files.readAllBytes(segment.file()),
              segment.start(),
              first,
              contents.getLastLogIndex());
      if (piece != null) {
        BackupFile.Builder file = BackupFile.newBuilder().setName(piece.name());
        add(parts, file.setLengthBytes(piece.bytes().size()).build(), piece.bytes());
      }
    }
    return parts;
  }

  private static void add(List<BackupPart> parts, BackupFile file, ByteString bytes) {
    parts.add(BackupPart.newBuilder().setFile(file).build());
    parts.add(BackupPart.newBuilder().setBytes(bytes).build());
  }
}
