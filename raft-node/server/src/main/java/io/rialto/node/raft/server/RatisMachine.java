package io.rialto.node.raft.server;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.raft.HashDispute;
import io.rialto.node.raft.LeaderLoss;
import io.rialto.node.raft.Leadership;
import io.rialto.node.raft.NotReplicatedException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.apply.MachineHost;
import io.rialto.node.raft.election.EarlyElection;
import io.rialto.node.raft.fitness.FitnessMonitor;
import io.rialto.node.raft.jars.TakeoverGate;
import io.rialto.node.raft.ratis.EntryMessage;
import io.rialto.node.raft.ratis.Submissions;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.Fitness;
import io.rialto.proto.log.HashReport;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state machine as Ratis replicates it. */
final class RatisMachine implements ReplicatedMachine {
  /** A larger entry is refused before Ratis sees it, whose own limit is 1 MiB. */
  static final int RATIS_ENTRY_BYTES_MAX = 1_000_000;

  private static final Logger LOG = LoggerFactory.getLogger(RatisMachine.class);

  private final DivisionSource division;
  private final MachineHost host;
  private final Submissions submissions;
  private final LeadershipControl leader;
  private final EarlyElection earlyElection;
  private final FitnessMonitor fitness;
  private final CatchUp catchUp;
  private final Membership membership;
  private final Optional<TakeoverGate> gate;

  RatisMachine(
      DivisionSource division,
      MachineHost host,
      Submissions submissions,
      LeadershipControl leader,
      EarlyElection earlyElection,
      FitnessMonitor fitness,
      CatchUp catchUp,
      Membership membership,
      Optional<TakeoverGate> gate) {
    this.division = division;
    this.host = host;
    this.submissions = submissions;
    this.leader = leader;
    this.earlyElection = earlyElection;
    this.fitness = fitness;
    this.catchUp = catchUp;
    this.membership = membership;
    this.gate = gate;
  }

  @Override
  public CompletableFuture<EntryResult> submit(LogEntry entry, long term) {
    if (entry.getSerializedSize() > RATIS_ENTRY_BYTES_MAX) {
      // Ratis would answer by making the leader step down.
      String reason = "an entry of " + entry.getSerializedSize() + " bytes is too large";
      return CompletableFuture.failedFuture(new NotReplicatedException(reason, false, null));
    }
    EntryMessage message = new EntryMessage(entry, term);
    if (!host.leaderReady()) {
      message
          .result()
          .completeExceptionally(new NotReplicatedException("not the leader", false, null));
      return message.result();
    }
    submissions.submit(message);
    return message.result();
  }

  @Override
  public Leadership leadership() {
    return leader.leadership();
  }

  @Override
  public void onLeadershipChange(Consumer<Leadership> listener) {
    leader.onLeadershipChange(listener);
  }

  @Override
  public Fitness fitness() {
    return fitness.fitness();
  }

  @Override
  public void peerRead(String id, ClockReading reading) {
    fitness.read(id, reading);
  }

  @Override
  public boolean isReadReplica() {
    return membership.isReadReplica();
  }

  @Override
  public Optional<String> whyForeign() {
    return membership.cluster().strangers().filter(any -> leadership().leaderId() == null);
  }

  @Override
  public List<Member> readReplicas() {
    return membership.readReplicas();
  }

  @Override
  public void onLeaderLost(Consumer<LeaderLoss> listener) {
    earlyElection.onLoss(listener);
  }

  @Override
  public void leaderLostBy(LeaderLoss loss) {
    earlyElection.told(loss);
  }

  @Override
  public void onApplied(Consumer<EntryResult> listener) {
    host.applied().onEach(listener);
  }

  @Override
  public StateView view() {
    return host.view();
  }

  @Override
  public StateView briefView() {
    return host.briefView();
  }

  @Override
  public CompletableFuture<Void> whenApplied(long index) {
    return host.applied().whenReached(index);
  }

  @Override
  public long lastLogIndex() {
    try {
      return division.get().getRaftLog().getNextIndex() - 1;
    } catch (IOException e) {
      LOG.debug("starting or stopping: this node has no log", e);
      return 0;
    }
  }

  @Override
  public boolean hasCaughtUp() {
    return catchUp.isDone();
  }

  @Override
  public CompletableFuture<Boolean> logShowsOpen() {
    return catchUp.logShowsOpen();
  }

  @Override
  public HostedMachine blueprint() {
    return host.blueprint();
  }

  @Override
  public Standing standing() {
    return host.standing();
  }

  @Override
  public Optional<HashDispute> dispute() {
    return host.divergence().dispute();
  }

  @Override
  public List<HashReport> reportsWith(HashReport due) {
    return host.divergence().reportsWith(due);
  }

  @Override
  public void deleteArchived(long upToIndex) {
    host.deleteArchived(upToIndex);
  }

  @Override
  public Optional<TakeoverGate> takeoverGate() {
    return gate;
  }

  @Override
  public <T> T withMachine(Function<Chassis, T> reader) {
    return host.withMachine(reader);
  }
}
