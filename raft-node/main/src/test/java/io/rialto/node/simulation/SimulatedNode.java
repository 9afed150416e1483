package io.rialto.node.simulation;

import io.rialto.node.clock.ClockLimits;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.cluster.peers.LeaderStability;
import io.rialto.node.cluster.peers.StabilityWithoutPeers;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.raft.LeaderLoss;
import io.rialto.node.raft.Leadership;
import io.rialto.node.raft.LoggedEntries;
import io.rialto.node.raft.NotReplicatedException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.ClockVerdict;
import io.rialto.node.sequencer.IncarnationStart;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.PeerClocks;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.SettingGate;
import io.rialto.node.sequencer.Stamps;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.trading.AccountCap;
import io.rialto.node.trading.HostedTrading;
import io.rialto.node.trading.QuoteInput;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.log.LogEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One node: a member of the Raft group, the machine and its state, and the real sequencer. What the
 * engine's state machine does with entries, snapshots and restarts is stated here once more.
 */
final class SimulatedNode implements ReplicatedMachine, RaftMember.Host, NodeClock {
  final RaftMember member;
  final NodeProcess process;
  private final World world;
  private final RaftGroup group;
  private final ReplicaState state;
  private final QuoteProxies quotes;
  private final List<SimulatedNode> nodes;
  private final Map<String, String> endpoints;

  private final Map<Logged, CompletableFuture<EntryResult>> unanswered = new LinkedHashMap<>();
  private final List<Consumer<EntryResult>> appliedListeners = new ArrayList<>();
  private final List<Consumer<Leadership>> leadershipListeners = new ArrayList<>();
  private Sequencer sequencer;
  private QuoteInput quoteInput;
  private SimulatedIngress ingress;
  private SimulatedAuthentication authentication;
  private PeerClocks clocks;
  private LeaderStability stability;
  private long appliedIndex;
  private boolean ready;
  private boolean applying;
  private long clockErrorMillis;
  private boolean cutOffFromClients;
  private long connectionAge;

  SimulatedNode(
      World world,
      RaftGroup group,
      RaftMember member,
      ReplicaState state,
      QuoteProxies quotes,
      List<SimulatedNode> nodes,
      Map<String, String> endpoints) {
    this.world = world;
    this.group = group;
    this.member = member;
    this.process = member.process;
    this.state = state;
    this.quotes = quotes;
    this.nodes = nodes;
    this.endpoints = endpoints;
    member.host = this;
  }

  String id() {
    return member.id;
  }

  ReplicaState state() {
    return state;
  }

  SimulatedIngress ingress() {
    return ingress;
  }

  SimulatedAuthentication authentication() {
    return authentication;
  }

  long leaderStableMillis() {
    return stability.millis(leadership());
  }

  <T> T read(Function<StateView, T> reader) {
    try (StateView view = view()) {
      return reader.apply(view);
    }
  }

  boolean isCutOffFromClients() {
    return cutOffFromClients;
  }

  void cutOffFromClients(boolean cut) {
    cutOffFromClients = cut;
  }

  /** Changes whenever all connections to this node break. */
  long connectionAge() {
    return connectionAge;
  }

  void breakConnections() {
    connectionAge++;
  }

  void setClockError(long millis) {
    clockErrorMillis = millis;
  }

  // Life and death.

  /** A fresh process on the state that is there. */
  void start() {
    appliedListeners.clear();
    leadershipListeners.clear();
    unanswered.clear();
    ready = false;
    applying = false;
    ReplicaState.Snapshot newest = newestSnapshot();
    long held = state.machine().applied().index();
    if (newest == null && held > 0) {
      newest = state.snapshot(state.machine().applied().term(), held);
    }
    appliedIndex = newest == null ? 0 : newest.index();
    if (member.log.lastIndex() < appliedIndex) {
      // The state was flushed before the log behind it was.
      member.log.startAfter(appliedIndex, newest.term());
    }
    member.commitIndex = Math.max(member.commitIndex, appliedIndex);
    startSequencer();
    group.start(member);
    refreshPrices();
    takeSnapshots();
    readClocks();
  }

  private void startSequencer() {
    Leaders leaders = new Leaders(this, id(), endpoints);
    SimulatedLoop loop = new SimulatedLoop(world, process);
    clocks = new PeerClocks(leaders, this);
    quoteInput = new QuoteInput(this, quotes.of(process));
    sequencer =
        new Sequencer(
            this,
            quoteInput,
            SettingGate.OPEN,
            new AccountCap(this),
            answers -> answers.forEach(Runnable::run),
            leaders,
            new Stamps(this, clocks, this::stepDown),
            new IncarnationStart(
                new SplittableRandom(world.chance().between(0, Long.MAX_VALUE - 1)), () -> 0),
            this,
            loop);
    sequencer.start();
    stability = StabilityWithoutPeers.watch(id(), this, this);
    ingress = new SimulatedIngress(world, this, sequencer, leaders, loop);
    authentication = new SimulatedAuthentication(world, this);
  }

  private void readClocks() {
    for (SimulatedNode other : nodes) {
      if (other != this && member.hears(other.member)) {
        clocks.read(other.id(), other.millis(), nanos());
        sequencer.clockRead(
            other.id(), ClockReading.newBuilder().setAppliedLogIndex(other.appliedIndex).build());
      }
    }
    sequencer.raiseFormat(leadership().term());
    boolean known = clocks.verdict(millis()) != ClockVerdict.UNKNOWN;
    long pause = known ? ClockLimits.CLOCK_READ_MILLIS : ClockLimits.CLOCK_READ_AGAIN_MILLIS;
    process.after(pause * VirtualTime.MILLIS, this::readClocks);
  }

  /** Flushes come by themselves too: what is flushed is ahead of the newest snapshot. */
  private void takeSnapshots() {
    process.after(
        world.chance().between(500, 8_000) * VirtualTime.MILLIS,
        () -> {
          if (world.chance().percent(40)) {
            takeSnapshot();
          } else {
            flush();
          }
          takeSnapshots();
        });
  }

  void kill() {
    process.kill();
    group.killed(member);
  }

  /** Starts a killed node again: it has what it had flushed, and its log. */
  void restart() {
    state.killAndReopen();
    world.met(Happening.RESTART);
    world.event(
        id(),
        "starts with state "
            + state.machine().applied().index()
            + ", log "
            + member.log.firstIndex()
            + " to "
            + member.log.lastIndex());
    process.start();
    start();
  }

  void flush() {
    state.flush();
  }

  /** Takes a snapshot and purges the log behind it, but for a few entries now and then. */
  void takeSnapshot() {
    if (appliedIndex == 0 || state.machine().applied().index() == 0) {
      return;
    }
    world.met(Happening.SNAPSHOT);
    long term = member.log.termAt(appliedIndex);
    if (term < 0) {
      return;
    }
    state.snapshot(term, appliedIndex);
    long kept = world.chance().percent(50) ? 0 : world.chance().below(30);
    member.log.purge(Math.min(appliedIndex, member.log.syncedIndex()) - kept);
    world.event(id(), "snapshot " + appliedIndex + ", log from " + member.log.firstIndex());
  }

  private void refreshPrices() {
    process.after(
        500 * VirtualTime.MILLIS,
        () -> {
          if (sequencer.leading()) {
            var armed = Trading.armedSymbols(state.machine());
            var closing = PriceReader.closingFetches(state.machine());
            sequencer.whileLeading(logTime -> quoteInput.refresh(armed, closing, logTime));
          }
          refreshPrices();
        });
  }

  // What the engine tells.

  @Override
  public void committed() {
    if (applying) {
      return;
    }
    applying = true;
    boolean slow = !world.weather().faultsOver() && world.chance().percent(3);
    long delay = slow ? world.chance().between(100_000, 900_000) : world.chance().between(50, 800);
    process.after(delay, this::applyCommitted);
  }

  private void applyCommitted() {
    applying = false;
    while (appliedIndex < member.commitIndex && !member.receivingSnapshot) {
      apply(member.log.get(appliedIndex + 1));
    }
    if (appliedIndex < member.commitIndex) {
      committed();
    }
  }

  private void apply(Logged logged) {
    appliedIndex = logged.index();
    if (logged.entry() == null) {
      world.examiner().applied(id(), logged, null, null);
      becomeReady(logged);
      return;
    }
    if (logged.index() <= state.machine().applied().index()) {
      world.met(Happening.ENTRY_PASSED_OVER);
      return;
    }
    CompletableFuture<EntryResult> own = unanswered.remove(logged);
    Entry entry = LoggedEntries.decode(logged.index(), logged.term(), logged.entry());
    EntryResult result = state.apply(entry, own != null);
    world.examiner().applied(id(), logged, entry, result);
    if (entry.life() != null && world.beginsOutdated()) {
      world.met(Happening.ROWS_UPGRADED);
    }
    appliedListeners.forEach(listener -> listener.accept(result));
    if (own != null) {
      own.complete(result);
    }
    becomeReady(logged);
  }

  /**
   * A leader is ready once it has applied an entry of its own term. The sequencer would give an
   * empty log the newest format, so a cluster of an earlier version gets its first entry from here.
   */
  private void becomeReady(Logged applied) {
    if (ready || !member.leading || applied.term() != member.term) {
      return;
    }
    if (world.beginsOutdated() && state.machine().applied().index() == 0) {
      LogEntry.Builder tick = LogEntry.newBuilder().setFormatVersion(1).setServer(id());
      group.append(member, tick.setStampMillis(world.trueMillis()).build());
    } else {
      ready = true;
      tellLeadership();
    }
  }

  @Override
  public void officeChanged() {
    ready = false;
    tellLeadership();
    if (!member.leading) {
      for (Logged logged : List.copyOf(unanswered.keySet())) {
        process.after(
            world.chance().between(0, 2_000) * VirtualTime.MILLIS,
            () -> fail(logged, "the leader lost its office"));
      }
    }
  }

  @Override
  public void cutOffFromIndex(long firstLostIndex) {
    for (Logged logged : List.copyOf(unanswered.keySet())) {
      if (logged.index() >= firstLostIndex) {
        process.after(0, () -> fail(logged, "overwritten"));
      }
    }
  }

  private void fail(Logged logged, String why) {
    CompletableFuture<EntryResult> own = unanswered.remove(logged);
    if (own != null) {
      own.completeExceptionally(new NotReplicatedException(why, true, null));
    }
  }

  private void tellLeadership() {
    Leadership now = leadership();
    leadershipListeners.forEach(listener -> listener.accept(now));
  }

  @Override
  public ReplicaState.Snapshot newestSnapshot() {
    return state.newestSnapshot();
  }

  @Override
  public long appliedIndex() {
    return appliedIndex;
  }

  @Override
  public void install(ReplicaState.Snapshot snapshot) {
    state.install(snapshot);
    appliedIndex = snapshot.index();
    world.examiner().installed(id(), state.machine().applied());
  }

  // What the sequencer sees of the machine.

  @Override
  public CompletableFuture<EntryResult> submit(LogEntry entry, long term) {
    CompletableFuture<EntryResult> result = new CompletableFuture<>();
    boolean refused = !world.weather().faultsOver() && world.chance().percent(1);
    if (!member.leading || leadership().term() != term || refused) {
      result.completeExceptionally(new NotReplicatedException("not taken", false, null));
      return result;
    }
    Logged logged = group.append(member, entry);
    unanswered.put(logged, result);
    if (!world.weather().faultsOver() && world.chance().percent(2)) {
      process.after(
          world.chance().between(1, 40) * VirtualTime.MILLIS,
          () -> fail(logged, "Ratis's answer is lost"));
    }
    return result;
  }

  @Override
  public HostedMachine blueprint() {
    return new HostedTrading(MachineLimits.standard());
  }

  @Override
  public Leadership leadership() {
    return new Leadership(
        member.leading && ready, member.term, member.leading ? id() : member.leaderId);
  }

  @Override
  public void onLeadershipChange(Consumer<Leadership> listener) {
    leadershipListeners.add(listener);
  }

  @Override
  public void onLeaderLost(Consumer<LeaderLoss> listener) {
    // There are no connections to lose.
  }

  @Override
  public void leaderLostBy(LeaderLoss loss) {
    throw new UnsupportedOperationException("nobody calls elections here");
  }

  @Override
  public void onApplied(Consumer<EntryResult> listener) {
    appliedListeners.add(listener);
  }

  @Override
  public StateView view() {
    return state.view();
  }

  @Override
  public CompletableFuture<Void> whenApplied(long index) {
    throw new UnsupportedOperationException("the sequencer never asks");
  }

  /** Reads are judged by the state that they read, and the examiner checks just that. */
  @Override
  public boolean hasCaughtUp() {
    return true;
  }

  @Override
  public CompletableFuture<Boolean> logShowsOpen() {
    throw new UnsupportedOperationException("only the interceptor asks");
  }

  @Override
  public long lastLogIndex() {
    throw new UnsupportedOperationException("the sequencer never asks");
  }

  @Override
  public void deleteArchived(long upToIndex) {
    throw new UnsupportedOperationException("the simulation has no archive");
  }

  @Override
  public <T> T withMachine(Function<Chassis, T> reader) {
    return reader.apply(state.machine());
  }

  // What the sequencer has around it.

  @Override
  public long millis() {
    return world.trueMillis() + clockErrorMillis;
  }

  @Override
  public long nanos() {
    return (world.time().nowMicros() + world.weather().leapMillis() * VirtualTime.MILLIS) * 1_000
        + 1;
  }

  private void stepDown() {
    world.met(Happening.LEADER_WITH_WRONG_CLOCK);
    group.stepDownWithWrongClock(member);
  }
}
