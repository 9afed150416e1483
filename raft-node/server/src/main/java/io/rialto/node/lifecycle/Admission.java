package io.rialto.node.lifecycle;

import com.google.common.io.Closer;
import io.rialto.node.cluster.bootstrap.Bootstrap;
import io.rialto.node.cluster.bootstrap.BootstrapPermit;
import io.rialto.node.cluster.join.IdChange;
import io.rialto.node.cluster.join.JoinAddressCheck;
import io.rialto.node.cluster.join.JoinMark;
import io.rialto.node.cluster.join.JoinRequester;
import io.rialto.node.cluster.join.MemberProtos;
import io.rialto.node.cluster.join.ReplicaRequester;
import io.rialto.node.cluster.move.MovedStart;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.directory.Floor;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.Moves;
import io.rialto.node.member.RunningMark;
import io.rialto.node.member.TakenId;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.raft.jars.TakeoverGate;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.repair.Restart;
import io.rialto.node.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets a node into its cluster, and says what the node waits for meanwhile. */
public final class Admission {
  private static final Logger LOG = LoggerFactory.getLogger(Admission.class);

  private final StartKind kind;
  private final RaftNode raft;
  private final Path path;
  private final Membership membership;
  private final BootstrapPermit permit;
  private final Bootstrap bootstrap;
  private final MovedStart moved;
  private final boolean isMoving;
  private final RunningMark running;
  private final IdChange ids;
  private final JoinRequester voter;
  private final ReplicaRequester replica;

  public Admission(
      StartKind kind,
      RaftNode raft,
      DataDirectory directory,
      NodeOptions options,
      Restart restart,
      Closer resources)
      throws IOException {
    this.kind = kind;
    this.raft = raft;
    path = directory.path();
    membership = directory.membership();
    Transport transport = directory.transport();
    var self = MemberProtos.of(membership.self());
    permit = new BootstrapPermit(options.bootstrap(), path);
    bootstrap = new Bootstrap(membership, permit, options.without(), options.join(), transport);
    resources.register(bootstrap::close);
    running = new RunningMark(path, membership.self());
    moved = new MovedStart(membership, running, options.join(), transport);
    resources.register(moved::close);
    boolean isAsked = options.moveTo(membership.nodeId()).isPresent();
    isMoving =
        !kind.waitsForOthers()
            && !membership.isReadReplica()
            && MovedStart.isDue(membership, isAsked);
    if (isMoving) {
      moved.begin();
    }
    raft.machine()
        .onLeadershipChange(
            now -> {
              if (now.leaderId() != null) {
                moved.leaderKnown();
              }
            });
    ids =
        new IdChange(
            path, membership.nodeId(), options.nodeId() == null, () -> restart.now("another id"));
    voter = new JoinRequester(membership, self, raft.monitor()::appliedIndex, ids, transport);
    resources.register(voter::close);
    replica =
        new ReplicaRequester(
            directory.path(),
            membership,
            self,
            ids,
            transport,
            raft.monitor()::ready,
            raft::haltAsRemoved);
    resources.register(replica::close);
  }

  public Bootstrap bootstrap() {
    return bootstrap;
  }

  public MovedStart moved() {
    return moved;
  }

  /** Whether the others must be able to ask this node who it is before Ratis starts. */
  public boolean servesBeforeRatis() {
    return kind.isEmpty() || isMoving;
  }

  /** Ends a wait before Ratis starts. Any thread. */
  public void cancel() {
    bootstrap.cancel();
    moved.close();
  }

  /** Blocks until Ratis may start. Returns false if the node is stopped while it waits. */
  public boolean awaitSafeStart()
      throws IOException, InterruptedException, ForeignDirectoryException {
    if (kind.waitsForOthers() && !bootstrap.await(this::setFloor)) {
      return false;
    }
    if (isMoving && !awaitMove()) {
      return false;
    }
    // A new address in --members is no move to a node that has never moved.
    if (!isMoving && StoredReplica.hasOnlyVoter(group(), membership.nodeId())) {
      running.requireCleanStopIfMoved();
    }
    if (isIdOfAMovedMember()) {
      LOG.warn("{}", ids.after(TakenId.knownTo("the cluster", membership.nodeId())));
      return false;
    }
    if (kind.waitsForOthers() || membership.isReadReplica()) {
      settleWithoutWaiting();
    }
    if (isFirstJoin() && !membership.isNewcomer()) {
      DirectoryMark.joining(path).clear();
    }
    return true;
  }

  /** Asks the voters of the stored configuration, or of the options if there is none. */
  private boolean awaitMove() throws IOException, InterruptedException, ForeignDirectoryException {
    Path group = group();
    List<Member> stored = StoredReplica.otherVoters(group, membership);
    boolean isSole = stored.isEmpty() && StoredReplica.hasOnlyVoter(group, membership.nodeId());
    List<Member> others = stored.isEmpty() && !isSole ? membership.others() : stored;
    return moved.await(others, isSole, raft.storage().voteFloor()::raise);
  }

  private Path group() {
    return StoredReplica.group(path, membership.clusterId());
  }

  /** A node that was never admitted has not moved, so another one has joined under its id. */
  private boolean isIdOfAMovedMember() throws IOException {
    return membership.isNewcomer()
        && !membership.isReadReplica()
        && membership.moves().recorded(membership.nodeId()).isPresent()
        && new JoinMark(path).isChangeable();
  }

  /** An empty node has its floor by now, and a read replica needs none. */
  private void settleWithoutWaiting() throws IOException, ForeignDirectoryException {
    Moves moves = membership.moves();
    Member self = membership.self();
    Member recorded = moves.addressOf(self.id()).orElse(self);
    if (!membership.isReadReplica() && !recorded.raft().equals(self.raft())) {
      throw new ForeignDirectoryException(Moves.leftBehind(recorded));
    }
    if (moves.home().isPresent() || moves.wasDamaged() || !moves.all().isEmpty()) {
      moves.settle(self);
    }
  }

  private void setFloor(Floor floor, List<Member> voters)
      throws IOException, ForeignDirectoryException {
    // The member that was asked first may have missed the join of a voter at this address, and
    // have offered that voter's id. The voter's real directory would lack what this one stores.
    if (membership.isNewcomer() && isFirstJoin()) {
      JoinAddressCheck.refuseIfAtAMembersAddress(path, membership.self(), voters);
    }
    raft.storage().voteFloor().set(floor);
  }

  private boolean isFirstJoin() throws IOException {
    return DirectoryMark.joining(path).reason() != null;
  }

  /** To be called once Ratis runs; returns at once. */
  public void started() throws IOException {
    permit.expire();
    bootstrap.started(() -> hasDataAndNoLeader() || isForsakenReplica());
    switch (kind.membershipStep()) {
      case HALT_IF_REMOVED -> raft.haltLaterIfRemoved();
      case JOIN_AS_VOTER -> voter.start();
      case JOIN_AS_READ_REPLICA -> replica.start();
    }
  }

  /** Null if the node waits for nothing. Any thread. */
  public String waitsFor() {
    String own = moved.isWaiting() ? moved.reason() : ownReason();
    // A node with a leader is ready, whoever else calls it.
    return membership
        .cluster()
        .strangers()
        .filter(any -> own != null || hasDataAndNoLeader())
        .map(strangers -> own == null ? strangers : strangers + ". " + own)
        .orElse(own);
  }

  private String ownReason() {
    return raft.machine()
        .takeoverGate()
        .map(TakeoverGate::waits)
        .or(() -> raft.storage().voteFloor().waits(membership.nodeId()).map(this::withJoinReason))
        .orElseGet(() -> bootstrap.reason() == null ? joinReason() : bootstrap.reason());
  }

  private String joinReason() {
    return membership.isReadReplica() ? replica.reason() : voter.reason();
  }

  private String withJoinReason(String sentence) {
    String first = joinReason();
    return first == null ? sentence : first + ". " + sentence;
  }

  /** A read replica has no election timer, so it goes on naming a leader that has left it. */
  private boolean isForsakenReplica() {
    return membership.isReadReplica()
        && membership.moves().home().isPresent()
        && !raft.monitor().ready();
  }

  private boolean hasDataAndNoLeader() {
    try {
      return raft.machine().leadership().leaderId() == null && !raft.monitor().isBlank();
    } catch (IOException | IllegalStateException stopping) {
      LOG.debug("this node is stopping", stopping);
      return false;
    }
  }
}
