package io.rialto.node.raft.ratis.floor;

import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.directory.Floor;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.process.Schedulers;
import io.rialto.ratis.PatchContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node that may have lost acknowledged entries from helping a leader that lacks them. It
 * has a floor, which bounds everything that it may have acknowledged. Until its own durable log
 * reaches the floor, the node does not stand, votes for no log below it, and follows no leader of
 * an earlier term. docs/concepts/vote-floor.md says why that is safe. Thread-safe.
 *
 * <p>The file {@code LOG_INCOMPLETE} ({@link FloorMark}) holds the state. A floor is stored before
 * Ratis starts, and a running node can only lose it.
 *
 * <ul>
 *   <li><b>No floor.</b> There is no file, and the node votes as Raft says. A start that is empty,
 *       follows a rebuild or is at a new address leads to <i>given floor</i> ({@link #set}, {@link
 *       #raise}), unless it founds or renumbers the cluster or moves its only voter. One that finds
 *       the log's tail lost, or the record of announced floors damaged, leads to <i>lost tail</i>.
 *   <li><b>Given floor.</b> The file has the floor's term and index, and the lowest term in which
 *       the node may start. The floor never drops, and is the same after a crash, except that a
 *       node which is still without a log may take a new one. When the durable log or a snapshot
 *       reaches it, the file is deleted, which leads to <i>no floor</i>.
 *   <li><b>Lost tail.</b> The file says only what was found. The floor starts above all entries of
 *       the node's term. It drops to the last entry of a current leader, or, if all voters answer
 *       that {@link #riskDataLossWithout} does not name, of the most complete log: what none of
 *       them holds cannot be recovered. That is not stored, so after a crash it starts above the
 *       node's term again. It ends like a given floor.
 *   <li><b>Both,</b> as when the tail is torn while the node catches up after a rebuild. The file
 *       has a line for each, the higher floor applies, and both end when the log reaches that.
 * </ul>
 *
 * <p>The floor of a lost tail follows Alagappan et al., "Protocol-Aware Recovery for
 * Consensus-Based Storage" (FAST 2018): a torn write and a corrupted entry look alike locally, so
 * the other nodes decide.
 *
 * <p>A floor protects an id, so nobody else may answer under it: a node refuses Raft requests that
 * name another node, and ignores replies from one that it did not address.
 */
public final class VoteFloor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VoteFloor.class);
  private static final long PROBE_INTERVAL_MILLIS = 100;
  private static final TermIndex EMPTY = TermIndex.INITIAL_VALUE;

  private final Path directory;
  private final ChangeRecords changes;
  private final FailStop failStop;
  private final ScheduledExecutorService thread = Schedulers.daemon("raft-vote-floor");
  private volatile Set<String> abandoned = Set.of();
  private volatile List<String> silent = List.of();
  private volatile TermIndex emptyFloor;
  private volatile TermIndex tailFloor;
  private volatile long damagedInTerm;
  private volatile String reason;

  public VoteFloor(Path dataDirectory, ChangeRecords changes, FailStop failStop) {
    this.directory = dataDirectory;
    this.changes = changes;
    this.failStop = failStop;
  }

  /** The operator's override: what only these voters hold is given up if they do not answer. */
  public void riskDataLossWithout(Set<String> voters) {
    abandoned = Set.copyOf(voters);
  }

  /** Records the floor of a node that has started empty, durably. Comes before Ratis starts. */
  public void set(Floor floor) throws IOException {
    FloorMark mark = FloorMark.read(directory);
    if (!mark.floor().equals(Optional.of(floor))) {
      new FloorMark(mark.lostTail(), Optional.of(floor)).write(directory);
    }
  }

  /** The same for a node that keeps its log, and with it any higher floor that it has. */
  public void raise(Floor floor) throws IOException {
    Floor highest =
        Stream.concat(Stream.of(floor), FloorMark.read(directory).floor().stream())
            .max(Comparator.comparingLong(Floor::term).thenComparingLong(Floor::logIndex))
            .orElseThrow();
    set(
        new Floor(
            highest.term(),
            highest.logIndex(),
            Math.max(highest.currentTerm(), floor.currentTerm())));
  }

  /** Gives the node the floor of a lost tail, durably. Comes before Ratis starts. */
  void recordLoss(String loss) throws IOException {
    new FloorMark(Optional.of(loss), FloorMark.read(directory).floor()).write(directory);
  }

  /**
   * Records a new loss durably, and restricts votes if this or an earlier start set a floor.
   *
   * @return the term in which the node must start
   */
  public long open(Optional<String> loss, long storedTerm) throws IOException {
    if (loss.isPresent()) {
      recordLoss(loss.get());
    }
    FloorMark mark = FloorMark.read(directory);
    long term = Math.max(storedTerm, mark.floor().map(Floor::currentTerm).orElse(0L));
    emptyFloor = mark.floor().map(at -> TermIndex.valueOf(at.term(), at.logIndex())).orElse(null);
    reason = mark.lostTail().orElse(null);
    if (reason != null) {
      damagedInTerm = term;
      tailFloor = TermIndex.valueOf(term, Long.MAX_VALUE);
      LOG.warn(
          "this node may have lost entries that it acknowledged (found at {}). Until it has them again, it"
              + " helps elect no node that might lack them",
          reason);
    }
    if (!abandoned.isEmpty()) {
      LOG.warn(
          "--risk-data-loss-without can lose acknowledged commands whenever this node's log is"
              + " damaged. Remove it before the next start");
    }
    return term;
  }

  public void start(RaftServer.Division server) {
    if (floor().isPresent()) {
      thread.scheduleWithFixedDelay(
          () -> look(server), 0, PROBE_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  public Optional<TermIndex> floor() {
    return Stream.of(emptyFloor, tailFloor).filter(Objects::nonNull).max(TermIndex::compareTo);
  }

  /** Whether the node started empty and is below its floor, so that its members may be outdated. */
  public boolean isRefilling() {
    return emptyFloor != null;
  }

  /**
   * Whether the log has reached an entry, or the floor of an empty start stands in for it. That of
   * a lost tail cannot: the node may have gone on to later terms in another directory.
   */
  boolean covers(TermIndex entry, RaftServer.Division server) {
    // The floor is read first, because it goes when the log has reached it.
    TermIndex floor = emptyFloor;
    return (floor != null && floor.compareTo(entry) >= 0)
        || durableEnd(server).compareTo(entry) >= 0;
  }

  /** Whom this node waits for, and what to do; empty if its log is complete. */
  public Optional<String> waits(String nodeId) {
    if (tailFloor == null) {
      return Optional.ofNullable(emptyFloor)
          .map(
              floor ->
                  "%s started empty or at a new address, and is waiting for a leader to send it the log up to entry %d. It votes only for a node that has that entry. If no leader is elected, see docs/operating/recovery.md"
                      .formatted(nodeId, floor.getIndex()));
    }
    List<String> missing = silent;
    String remedy =
        missing.isEmpty()
            ? "is waiting for a leader to send them"
            : "is waiting for a leader, or for "
                + String.join(" and ", missing)
                + " to start with the same data directory as before. If that data is gone for good, restart "
                + nodeId
                + " with --risk-data-loss-without "
                + String.join(",", missing)
                + ", which can lose acknowledged commands";
    return Optional.of(nodeId + " may have lost entries at the end of its log, and " + remedy);
  }

  private void look(RaftServer.Division server) {
    try {
      if (tailFloor != null && !isReached(server)) {
        survey(server);
      }
      if (isReached(server)) {
        DirectoryMark.logIncomplete(directory).clear();
        emptyFloor = null;
        tailFloor = null;
        LOG.info("this node has caught up with the other voters' logs, and votes normally again");
        thread.shutdown();
      }
    } catch (IOException | RuntimeException e) {
      if (!thread.isShutdown() && server.getInfo().isAlive()) {
        failStop.halt(ExitCode.LOG, "the recovery of the log's tail failed", e);
      }
    }
  }

  private boolean isReached(RaftServer.Division server) {
    return durableEnd(server).compareTo(floor().orElseThrow()) >= 0;
  }

  private static TermIndex durableEnd(RaftServer.Division server) {
    synchronized (server) {
      RaftLog log = server.getRaftLog();
      TermIndex durable = log.getTermIndex(log.getFlushIndex());
      SnapshotInfo snapshot = server.getStateMachine().getLatestSnapshot();
      if (durable == null) {
        durable = snapshot == null ? EMPTY : snapshot.getTermIndex();
      }
      return durable;
    }
  }

  private void survey(RaftServer.Division server) {
    TermIndex own = durableEnd(server);
    Collection<RaftPeer> voters = voters(server, own);
    List<String> unanswered = new ArrayList<>();
    List<TermIndex> ends = new ArrayList<>(List.of(own));
    for (RaftPeer voter : voters) {
      if (!voter.getId().equals(server.getId())) {
        probe(server, voter)
            .ifPresentOrElse(ends::add, () -> unanswered.add(voter.getId().toString()));
      }
    }
    silent = unanswered.stream().sorted().toList();
    // A node that joined and has lost its whole log knows no voter.
    if (!voters.isEmpty() && abandoned.containsAll(unanswered)) {
      TermIndex best = Collections.max(ends);
      if (tailFloor.getIndex() == Long.MAX_VALUE && best.compareTo(tailFloor) < 0) {
        LOG.warn(
            "the most complete log{} ends at entry {}, and this node recovers everything up to there. If it had later entries, they are lost (found at {})",
            unanswered.isEmpty() ? "" : " without " + silent,
            best.getIndex(),
            reason);
      }
      lowerTo(best);
    }
  }

  /** Those of the log, and those of the membership changes that it has lost. */
  private Collection<RaftPeer> voters(RaftServer.Division server, TermIndex own) {
    Set<RaftPeer> voters = new LinkedHashSet<>(server.getRaftConf().getCurrentPeers());
    voters.addAll(changes.votersAfter(own));
    server.getRaftServer().getServerRpc().addRaftPeers(voters);
    return voters;
  }

  /**
   * Asks where a voter's log ends, with a pre-vote request from a non-member. Every build answers
   * that without changing its state, and a leader adds that the sender should shut down.
   */
  private Optional<TermIndex> probe(RaftServer.Division server, RaftPeer voter) {
    RequestVoteRequestProto.Builder request =
        RequestVoteRequestProto.newBuilder()
            .setPreVote(true)
            .setCandidateLastEntry(EMPTY.toProto());
    request
        .getServerRequestBuilder()
        .setRequestorId(PatchContext.PROBE.toByteString())
        .setReplyId(voter.getId().toByteString())
        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(server.getMemberId().getGroupId()));
    try {
      RequestVoteReplyProto reply =
          server.getRaftServer().getServerRpc().requestVote(request.build());
      TermIndex end =
          reply.getLastEntry().getTerm() == 0 ? EMPTY : TermIndex.valueOf(reply.getLastEntry());
      if (reply.getShouldShutdown() && reply.getTerm() >= damagedInTerm) {
        lowerTo(end);
      }
      return Optional.of(end);
    } catch (IOException | StatusRuntimeException e) {
      LOG.debug("{} does not say where its log ends", voter.getId(), e);
      return Optional.empty();
    }
  }

  private void lowerTo(TermIndex end) {
    tailFloor = Collections.min(List.of(tailFloor, end));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
