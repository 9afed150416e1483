package io.rialto.node.cluster.join;

import io.rialto.node.cluster.bootstrap.JoinRecord;
import io.rialto.node.cluster.join.JoinQuestion.NoAnswerException;
import io.rialto.node.directory.Identity;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.directory.NodeFiles;
import io.rialto.node.health.HealthPort;
import io.rialto.node.member.AddressException;
import io.rialto.node.member.Member;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides under which id and addresses a node with {@code --join} starts, and stores them.
 *
 * <p>A join has these states. A reply may be lost, so the directory alone says which one holds.
 *
 * <ul>
 *   <li><b>Empty.</b> The node asks a member for its id and the cluster's members, with {@code
 *       --wait-for-cluster} until one answers. Nothing is stored, so after a crash it asks again.
 *       An answer leads to <i>provisional</i>.
 *   <li><b>Provisional.</b> The directory gets the file {@code JOINING} ({@link JoinMark}), then
 *       its {@link Identity}, then the {@link JoinRecord}, and has no log entry. The node takes a
 *       vote floor, starts Ratis, and asks the leader to admit it ({@code JoinRequester}). A start
 *       after a crash completes what is half written, and takes a new floor. It asks a member again
 *       if the options name another id or address, or if the leader has refused the id, which
 *       {@code JOINING} records ({@code IdChange}). The first stored entry or snapshot leads to
 *       <i>learner</i>.
 *   <li><b>Learner.</b> The id and addresses are final. {@code JOINING} is deleted before the node
 *       reports an applied entry, so that they stay final even if the log is lost. After a crash
 *       the node goes on with its log and its floor, and asks the leader again. Once it has caught
 *       up, the leader's change of the configuration leads to <i>voter</i>.
 *   <li><b>Voter.</b> The configuration in its log gives it a vote, and it stops asking. It
 *       restarts like any member, with the {@link JoinRecord} in place of {@code --members}.
 * </ul>
 *
 * <p>A read replica takes no floor and never becomes a voter. {@code ReplicaRequester} asks for it,
 * and its file {@code admission} also ends the provisional state.
 */
public final class JoinStart {
  private static final Logger LOG = LoggerFactory.getLogger(JoinStart.class);

  private final NodeOptions options;
  private final Path directory;
  private final JoinQuestion question;
  private final JoinMark mark;

  public JoinStart(NodeOptions options, Path directory, Transport transport) {
    this.options = options;
    this.directory = directory;
    question = new JoinQuestion(options, transport);
    mark = new JoinMark(directory);
  }

  /** What this node is told of its cluster; empty if it joins none. Writes nothing. */
  public Optional<JoinRecord> decide()
      throws IOException, ForeignDirectoryException, InterruptedException {
    Optional<JoinRecord> before = JoinRecord.in(directory);
    requireSameRole(before);
    if (options.join().isEmpty()) {
      if (options.address() != null) {
        LOG.warn(
            "--address is ignored beside --members. To bind other addresses than those in"
                + " --members, use --listen");
      }
      return Optional.empty();
    }
    if (before.isEmpty()) {
      JoinRecord told = ask(() -> question.ask(before, Optional.empty(), Optional.empty()));
      JoinAddressCheck.refuseIfAtAMembersAddress(directory, told);
      return Optional.of(told);
    }
    return mark.isChangeable() ? Optional.of(reconsider(before.get())) : before;
  }

  private void requireSameRole(Optional<JoinRecord> before) throws IOException {
    boolean wasReadReplica = before.filter(JoinRecord::isReadReplica).isPresent();
    if (wasReadReplica && !options.isReadReplica()) {
      throw new IllegalArgumentException(
          directory
              + " is a read replica's: start it with --join and --read-replica. A voter joins on an empty directory");
    }
    if (options.isReadReplica()
        && !wasReadReplica
        && (before.isPresent() || !Identity.isUnused(directory))) {
      throw new IllegalArgumentException(
          "--read-replica: "
              + directory
              + " is a voter's. A read replica joins on an empty directory");
    }
  }

  private JoinRecord reconsider(JoinRecord before) throws IOException, InterruptedException {
    Member stored = before.self();
    Optional<Member> kept = Optional.of(stored).filter(question::keepsAddresses);
    Optional<String> refusedId = mark.refusedId().filter(stored.id()::equals);
    boolean keepsId = refusedId.isEmpty() && options.allowsId(stored.id());
    return kept.isPresent() && keepsId
        ? before
        : ask(() -> question.ask(Optional.of(before), kept, refusedId));
  }

  private interface Attempt {
    JoinRecord run() throws AddressException, NoAnswerException;
  }

  private JoinRecord ask(Attempt attempt) throws IOException, InterruptedException {
    try {
      return attempt.run();
    } catch (NoAnswerException silence) {
      if (!options.waitsForCluster()) {
        throw new AddressException(
            "--join: " + silence.getMessage() + ". To wait for one, add --wait-for-cluster", null);
      }
      return awaitAnswer(attempt, silence);
    }
  }

  /** The node has nothing else open, so SIGTERM can end the process at any moment. */
  private JoinRecord awaitAnswer(Attempt attempt, NoAnswerException first)
      throws IOException, InterruptedException {
    if (options.health() != null) {
      options.health().requireFree("--health");
    }
    try (HealthPort health = new HealthPort(options.health())) {
      String logged = "";
      NoAnswerException latest = first;
      while (true) {
        String reason = "waiting for the cluster: " + latest.getMessage();
        health.busyWith(() -> reason);
        if (!reason.equals(logged)) {
          LOG.warn("{}", reason);
          logged = reason;
        }
        TimeUnit.MILLISECONDS.sleep(JoinLimits.JOIN_RETRY_MILLIS);
        try {
          return attempt.run();
        } catch (NoAnswerException silence) {
          latest = silence;
        }
      }
    }
  }

  /** The id that the directory must have if it has one. Marks an empty one before all else. */
  public String storedId(JoinRecord told) throws IOException, ForeignDirectoryException {
    if (new NodeFiles(directory).isEmpty()) {
      mark.begin();
    }
    Optional<Identity> stored = mark.isChangeable() ? Identity.in(directory) : Optional.empty();
    return stored.map(Identity::nodeId).orElse(told.self().id());
  }

  /** Stores what was decided, and returns the identity for it. The directory must be locked. */
  public Identity store(JoinRecord told, Identity stored)
      throws IOException, ForeignDirectoryException {
    Optional<Member> before = JoinRecord.in(directory).map(JoinRecord::self);
    if (before.isEmpty()) {
      mark.begin();
    }
    Member self = told.self();
    boolean isRenamed = !stored.nodeId().equals(self.id());
    Optional<Member> former = before.filter(other -> !other.equals(self));
    if (!mark.isChangeable()) {
      if (isRenamed || former.isPresent()) {
        throw new ForeignDirectoryException(
            directory + " has got a log as " + stored.nodeId() + " during this start: start again");
      }
      mark.end();
    }
    former.ifPresent(
        old ->
            LOG.info(
                "never admitted as {} at {}, this node joins as {} at {}",
                old.id(),
                old.addresses(),
                self.id(),
                self.addresses()));
    told.keep(directory);
    if (!isRenamed) {
      return stored;
    }
    Identity renamed = new Identity(stored.clusterId(), self.id(), stored.incarnation(), 0);
    renamed.write(directory);
    return renamed;
  }
}
