package io.rialto.node.cluster.peers;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.raft.Leadership;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.proto.cluster.ClockReading;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a leader raises a storage format that is no longer served, and says what the cluster
 * waits for until then.
 *
 * <p>An older release halts at the entry that raises the format. So the leader waits while a member
 * that answers runs one, and until a quorum has answered that does not. It does not wait for the
 * others, or one lost host would keep the data closed. In format 5, each member runs its own
 * configured jar and the raise stores the leader's for all, so it also waits while those differ.
 *
 * <p>One thread runs it regularly; any thread may ask.
 */
public final class FormatRaise implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(FormatRaise.class);
  private static final String NO_QUORUM = "start a quorum of the voters, since too few answer";

  private final Peers peers;
  private final Sequencer sequencer;
  private CompletableFuture<Void> round = CompletableFuture.completedFuture(null);
  private volatile Optional<String> objection = Optional.empty();

  public FormatRaise(Peers peers, Sequencer sequencer) {
    this.peers = peers;
    this.sequencer = sequencer;
  }

  @Override
  public void run() {
    if (round.isDone() && peers.leaders().ifOutdated().isPresent()) {
      // Only a leader is sure to have applied the latest members.
      Leadership before = peers.machine().leadership();
      Set<String> voters = peers.leaders().others();
      round =
          CompletableFuture.completedFuture(voters)
              .thenCompose(asked -> MemberReadings.ask(peers, asked))
              .thenAccept(answers -> decide(before, voters, answers))
              .exceptionally(FormatRaise::failed);
    }
  }

  /** The next round tries again. */
  private static Void failed(Throwable failure) {
    LOG.warn("the members could not be asked for their storage formats", failure);
    return null;
  }

  private void decide(Leadership before, Set<String> voters, Map<String, ClockReading> answers) {
    long answering = 1 + voters.stream().filter(answers::containsKey).count();
    boolean isQuorum = 2 * answering > voters.size() + 1;
    objection = objectionTo(answers).or(() -> isQuorum ? Optional.empty() : Optional.of(NO_QUORUM));
    if (before.leading() && objection.isEmpty()) {
      sequencer.raiseFormat(before.term());
    }
  }

  private Optional<String> objectionTo(Map<String, ClockReading> answers) {
    String ownJar = peers.machine().blueprint().code().map(Code::digest).orElse("");
    boolean storesJar = !peers.machine().standing().codeDigest().isEmpty();
    return those(answers, other -> other.getNewestRowForm() < Chassis.OLDEST_SERVED_FORM)
        .map(ids -> "upgrade " + ids + ", whose release is too old")
        .or(
            () ->
                those(answers, other -> !storesJar && !other.getConfiguredDigest().equals(ownJar))
                    .map(
                        ids ->
                            "give %s and %s the same jar"
                                .formatted(peers.leaders().nodeId(), ids)));
  }

  private static Optional<String> those(
      Map<String, ClockReading> answers, Predicate<ClockReading> isMeant) {
    List<String> ids =
        answers.keySet().stream().filter(id -> isMeant.test(answers.get(id))).toList();
    return ids.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", ids));
  }

  /** Why this node serves nothing yet; empty once it does. */
  public Optional<String> waits() {
    String advice =
        objection.orElse("a leader of this release does that by itself, and one of 0.5.0 does not");
    return peers
        .leaders()
        .ifOutdated()
        .map(Refusal::message)
        .map(outdated -> outdated + ": " + advice + " (CHANGELOG.md)");
  }
}
