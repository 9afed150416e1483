package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.raft.Leadership;
import io.rialto.node.raft.ReplicatedMachine;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the sequencer leads and takes commands, and what begins and ends with a term. Used by the
 * sequencer's thread.
 *
 * <ul>
 *   <li><b>Following.</b> Commands are sent back with the leader's name. An election leads to
 *       <i>leading</i>, which starts from the applied state.
 *   <li><b>Leading.</b> Commands are taken, unless the storage format awaits its raise ({@link
 *       ClusterUpgrade}) or the clock is in doubt ({@link Stamps}). The end of the term leads to
 *       <i>following</i>. What waits belongs to the term: it is sent back, never submitted later.
 *   <li><b>Stopping,</b> from either and for good. What waits is sent back, and no entry is
 *       submitted. Those in flight may still settle.
 * </ul>
 */
final class LeaderState {
  /** Operators look for a node's terms in the sequencer's log. */
  private static final Logger LOG = LoggerFactory.getLogger(Sequencer.class);

  private final ReplicatedMachine machine;
  private final Leaders leaders;
  private final Stamps stamps;
  private final Pace pace;
  private final EntryAssembly assembly;
  private final Answers answers;
  private final Barriers barriers;
  private final ClusterUpgrade upgrade;
  private final List<EntryContributor> contributors;
  private final BooleanSupplier isIdle;

  private volatile boolean leading;
  private long term;
  private boolean stopping;

  /**
   * @param isIdle whether no entry is in flight
   */
  LeaderState(
      ReplicatedMachine machine,
      Leaders leaders,
      Stamps stamps,
      Pace pace,
      EntryAssembly assembly,
      Answers answers,
      Barriers barriers,
      ClusterUpgrade upgrade,
      List<EntryContributor> contributors,
      BooleanSupplier isIdle) {
    this.machine = machine;
    this.leaders = leaders;
    this.stamps = stamps;
    this.pace = pace;
    this.assembly = assembly;
    this.answers = answers;
    this.barriers = barriers;
    this.upgrade = upgrade;
    this.contributors = contributors;
    this.isIdle = isIdle;
  }

  /** Stays true while a leader is stopping. Any thread. */
  boolean isLeading() {
    return leading;
  }

  /** The term in which this node leads, or led last. */
  long term() {
    return term;
  }

  boolean isStopping() {
    return stopping;
  }

  /** Whether this node leads and is not stopping. */
  boolean isActive() {
    return leading && !stopping;
  }

  boolean takesCommands() {
    return isActive() && upgrade.refusal() == null && stamps.refusal() == null;
  }

  /** Why this node takes no commands. */
  Refusal refusal() {
    if (stopping) {
      return Refusal.unavailable("this node is stopping");
    }
    if (leading && upgrade.refusal() != null) {
      return upgrade.refusal();
    }
    return leading && stamps.refusal() != null
        ? stamps.refusal()
        : Refusal.notLeader(leaders.hint());
  }

  /** Hands the reply to the request if this node takes commands, and fails it otherwise. */
  <T> void takeOrRefuse(CompletableFuture<T> reply, Consumer<CompletableFuture<T>> request) {
    if (takesCommands()) {
      request.accept(reply);
    } else {
      reply.completeExceptionally(new RefusedException(refusal()));
    }
  }

  /** Whether an entry may be stamped now. If the clock is refused, what waits is sent back. */
  boolean mayStamp() {
    if (!isActive()) {
      return false;
    }
    boolean allowed = stamps.allowed();
    if (!allowed && stamps.refusal() != null) {
      sendBackAllWaiting();
    }
    return allowed;
  }

  /** Follows a change of the node's role in Raft. */
  void update() {
    Leadership now = machine.leadership();
    if (leading && (!now.leading() || now.term() != term)) {
      leading = false;
      LOG.info("leads no more (term {})", term);
      sendBackAllWaiting();
    }
    if (now.leading() && !leading && !stopping) {
      term = now.term();
      stamps.elected();
      pace.elected();
      assembly.elected();
      startFromAppliedState();
      leading = true;
      LOG.info("leads in term {}", term);
    }
  }

  /** It may be the entry that was to begin an incarnation, so the contributors start again. */
  void entryFailed(Refusal refusal) {
    unconfirmed(refusal);
    update();
    if (leading) {
      startFromAppliedState();
    }
  }

  /** A raise that seemed lost can still commit, and nobody would ask for another. */
  void noticeUnconfirmedRaise() {
    if (upgrade.awaitsRaise() && isIdle.getAsBoolean()) {
      update();
      if (leading && !machine.standing().isOutdated()) {
        startFromAppliedState();
      }
    }
  }

  void beginStop() {
    stopping = true;
    sendBackAllWaiting();
  }

  /** No entry is in flight any more. */
  void endStop() {
    leading = false;
  }

  private void startFromAppliedState() {
    Standing state = machine.standing();
    contributors.forEach(each -> each.elected(state));
  }

  private void sendBackAllWaiting() {
    Refusal refusal = refusal();
    answers.sendBack(assembly.takeAll(), refusal, refusal);
    Barriers.fail(barriers.takeAll(), refusal);
    contributors.forEach(each -> each.dropWaiting(refusal));
    if (!isActive()) {
      unconfirmed(refusal);
    } else if (upgrade.isRequested() && isIdle.getAsBoolean()) {
      // The term goes on, and a node that could not follow the upgrade may join once it is refused.
      upgrade.unconfirmed(refusal);
      startFromAppliedState();
    }
  }

  private void unconfirmed(Refusal refusal) {
    contributors.forEach(each -> each.unconfirmed(refusal));
  }
}
