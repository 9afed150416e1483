package io.rialto.node.raft.ratis;

import io.rialto.node.directory.DataFile;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.raft.ratis.floor.ChangeRecords;
import io.rialto.node.raft.ratis.floor.LogEnd;
import io.rialto.node.raft.ratis.floor.VoteFloor;
import io.rialto.node.store.DamagedFileException;
import io.rialto.proto.cluster.LogTail;
import io.rialto.proto.cluster.Vote;
import io.rialto.ratis.Patch;
import io.rialto.ratis.PatchContext;
import io.rialto.ratis.PatchListener;
import io.rialto.ratis.StoredConfiguration;
import io.rialto.ratis.StoredVote;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Connects one node's safeguards to the patched Ratis: recovery of the log at startup, the vote
 * floor, and the checks that are always on.
 */
public final class RaftSafety implements PatchListener, Closeable {
  static final String MEMBERS_LOST =
      StoredConfiguration.FILE + ", which lists the members, is missing or empty";

  private final PatchContext context = new PatchContext(this);
  private final LogEnd end;
  private final Path dataDirectory;
  private final Path group;
  private final ChangeRecords changes;
  private final VoteFloor votes;
  private final ReplyCheck replies;
  private final FailStop failStop;
  private volatile LogRecovery recovery;

  /**
   * Checks that Ratis is patched, and reads the log.
   *
   * @param group Ratis' directory within the data directory
   * @throws Patch.MissingException if a safety patch is not in effect
   * @throws LogDamagedException if the log is damaged before its tail
   */
  public RaftSafety(Path dataDirectory, Path group, FailStop failStop) throws IOException {
    Patch.requireAll();
    this.failStop = failStop;
    this.dataDirectory = dataDirectory;
    this.group = group;
    end = new LogEnd(group, () -> context.configuration().entry().isPresent());
    recovery = new LogRecovery(group, end.read());
    changes = new ChangeRecords(group, context.configuration());
    votes = new VoteFloor(dataDirectory, changes, failStop);
    replies = new ReplyCheck(end::index, failStop);
  }

  public PatchContext context() {
    return context;
  }

  public VoteFloor votes() {
    return votes;
  }

  ReplyCheck replies() {
    return replies;
  }

  /** Makes what the previous run left durable. Comes first once Ratis has locked the directory. */
  public void syncLog() throws IOException {
    if (recovery.isOutdated()) {
      recovery = new LogRecovery(group, end.read());
    }
    recovery.sync();
    Path directory = DataFile.LOG.inGroup(group);
    context.vote().open(directory);
    try {
      context.configuration().load(directory);
    } catch (InvalidProtocolBufferException e) {
      throw new DamagedFileException(directory.resolve(StoredConfiguration.FILE), e);
    }
    if (end.hadConfiguration() && context.configuration().entry().isEmpty()) {
      // Ratis would count quorums by the members on the command line, which may be outdated.
      throw new LogDamagedException(directory, MEMBERS_LOST);
    }
  }

  /** The index of the last whole entry that the log had at startup; -1 if it had none. */
  public long lastIndexAtStartup() {
    return recovery.lastIndex();
  }

  /**
   * Comes after the state machine has opened its state, and before Ratis opens the log.
   *
   * @param newest the durable snapshot that Ratis starts from; null if there is none
   */
  public void recoverLog(String nodeId, RaftStorage storage, SnapshotInfo newest)
      throws IOException {
    TermIndex snapshot = newest == null ? TermIndex.INITIAL_VALUE : newest.getTermIndex();
    if (isSoleVoter(nodeId, Math.max(recovery.lastIndex(), snapshot.getIndex()))) {
      recovery.requireAtMostTorn(snapshot);
    }
    changes.open();
    long stored = storage.getMetadataFile().getMetadata().getTerm();
    long term = votes.open(recovery.loss(snapshot), stored);
    if (term > stored) {
      enterTerm(term, storage);
    }
    end.open(recovery.repair(snapshot));
  }

  /** A node below its floor is passing through old configurations, and others have its entries. */
  private boolean isSoleVoter(String nodeId, long lastIndex) throws IOException {
    Optional<List<String>> voters = context.configuration().entry().map(StoredReplica::voters);
    return voters.equals(Optional.of(List.of(nodeId)))
        && StoredReplica.floorIndex(dataDirectory) <= Math.max(0, lastIndex);
  }

  /** Ratis starts from its own copy of the term, but writes the file without a durable rename. */
  private void enterTerm(long term, RaftStorage storage) throws IOException {
    RaftStorageMetadata unvoted = RaftStorageMetadata.valueOf(term, null);
    storage.getMetadataFile().persist(unvoted);
    context.vote().store(term, unvoted.getVotedFor().toString());
  }

  /** The index of the first entry that the log had at startup; -1 if it had none. */
  public long firstIndexAtStartup() throws IOException {
    return recovery.firstIndex();
  }

  /** Where the log ends. It does not take the server's lock, which a hung disk can hold. */
  public LogTail tail(RaftServer.Division server) {
    TermIndex last = RatisInternals.lastEntry(server);
    // The configuration is read last, so it is no older than any acknowledged entry up to here.
    boolean isComplete = last != null && end.index() >= last.getIndex() && votes.floor().isEmpty();
    RaftConfiguration latest = server.getRaftConf();
    return LogTail.newBuilder()
        .setTerm(last == null ? 0 : last.getTerm())
        .setLogIndex(last == null ? 0 : last.getIndex())
        .addAllVoters(ids(latest.getCurrentPeers()))
        .addAllOldVoters(ids(latest.getPreviousPeers()))
        .setComplete(isComplete)
        .build();
  }

  /** The term and the vote on the disk. Like {@link #tail}, it takes no lock. */
  public Optional<Vote> vote() {
    return context.vote().latest().map(RaftSafety::toProto);
  }

  static Vote toProto(StoredVote.Ballot stored) {
    return Vote.newBuilder().setTerm(stored.term()).setVotedFor(stored.votedFor()).build();
  }

  private static List<String> ids(Collection<RaftPeer> peers) {
    return peers.stream().map(peer -> peer.getId().toString()).sorted().toList();
  }

  public void keepLogEnd() throws IOException {
    end.keep();
  }

  public void start(RaftServer.Division server) {
    votes.start(server);
  }

  /** Called regularly. */
  public void checkConfiguration(RaftServer.Division server) {
    ConfigurationCheck.violation(server)
        .ifPresent(violation -> failStop.halt(ExitCode.ENGINE, violation, null));
  }

  @Override
  public void synced(long index) throws IOException {
    end.write(index);
  }

  @Override
  public void changingMembers(LogEntryProto joint) throws IOException {
    changes.add(joint);
  }

  @Override
  public void fileStarted() {
    end.syncNextWrite();
  }

  @Override
  public void truncating(long fromIndex, long leaderTerm) throws IOException {
    replies.truncating(leaderTerm);
    end.write(Math.min(end.index(), fromIndex - 1));
  }

  @Override
  public Optional<TermIndex> voteFloor() {
    return votes.floor();
  }

  @Override
  public void close() throws IOException {
    votes.close();
    end.close();
  }
}
