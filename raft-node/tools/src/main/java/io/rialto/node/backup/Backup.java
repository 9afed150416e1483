package io.rialto.node.backup;

import com.google.common.collect.Lists;
import io.grpc.Status;
import io.rialto.node.backup.Download.NodeException;
import io.rialto.node.backup.Sources.Node;
import io.rialto.node.health.Problem;
import io.rialto.node.raft.HashDispute;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.node.store.Corruption;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupRecord;
import io.rialto.proto.cluster.BackupRequest;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.io.Closeable;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Takes one backup: fetches what is new and what the folder has lost, verifies it, and commits it.
 * If no node has the log that would continue the folder, it starts a new chain.
 */
final class Backup {
  /** As the entry to continue after, asks for a checkpoint and the log behind that. */
  private static final long NEW_CHAIN = 0;

  private final BackupFolder folder;
  private final HostedMachine machine;
  private final Sources sources;
  private final FileChecks checks;
  private final Clock clock;
  private final Consumer<String> remarks;

  /**
   * Prepares one.
   *
   * @param remarks for people: what went otherwise than wanted
   */
  Backup(
      BackupFolder folder,
      HostedMachine machine,
      Sources sources,
      FileChecks checks,
      Clock clock,
      Consumer<String> remarks) {
    this.folder = folder;
    this.machine = machine;
    this.sources = sources;
    this.checks = checks;
    this.clock = clock;
    this.remarks = remarks;
  }

  /**
   * What was taken.
   *
   * @param previousMillis when the folder's backup before it was taken; 0 if there is none
   * @param bytes that were fetched
   * @param lost points between the folder's oldest backup and this one that cannot be restored
   */
  record Taken(BackupRecord record, long previousMillis, long bytes, Ranges lost) {}

  /** Every node has refused the token. */
  static final class NotLoggedInException extends IOException {
    private static final long serialVersionUID = 1L;

    NotLoggedInException(String message) {
      super(message);
    }
  }

  /**
   * Blocks until it is verified and durable.
   *
   * @param keep for how long backups are of use; null for ever
   * @throws IOException if there is no good one; the folder then holds what it held before, less
   *     what is too old to keep
   */
  Taken take(Duration keep) throws IOException {
    Closeable lock = folder.lock();
    try {
      Pruning pruning = new Pruning(folder);
      pruning.tidy();
      List<Node> members = sources.members();
      Optional<BackupContents> last =
          folder.records(BackupFolder.RECORD).last().map(BackupRecord::getContents);
      if (last.isPresent()) {
        requireSameCluster(members, last.get());
      }
      if (keep != null) {
        // Before anything needs space or a login, so that a full disk can recover.
        forgetOld(
            pruning,
            keep,
            members.stream().map(Node::status).map(Pruning::steadyMillis).reduce(0L, Math::max));
      }
      folder.publish();
      List<Node> ready = ready(members, last.map(BackupContents::getNodeId).orElse(""));
      sources.logIn();
      Taken taken = add(Inventory.of(folder, checks), ready);
      folder.publish();
      prune(pruning, keep, taken.record().getContents());
      return taken;
    } finally {
      lock.close();
    }
  }

  private int forgetOld(Pruning pruning, Duration keep, long steadyMillis) throws IOException {
    return pruning.forgetBefore(
        clock.millis() - keep.toMillis(), steadyMillis - keep.toMillis(), checks);
  }

  private void prune(Pruning pruning, Duration keep, BackupContents newest) {
    try {
      pruning.tidy();
      int spared = keep == null ? 0 : forgetOld(pruning, keep, Pruning.steadyMillis(newest));
      if (spared > 0) {
        remarks.accept(
            "backups kept although this host's clock calls them too old: "
                + spared
                + ". Less time has passed in the cluster: it was down, or a clock is wrong");
      }
      folder.publish();
    } catch (IOException e) {
      remarks.accept("old files could not be deleted: " + BackupMain.reason(e));
    }
  }

  /**
   * Read replicas come first, then followers, then the leader. Among equals the one that was asked
   * last time is preferred, since what it sends is mostly there already. In a dispute the leader
   * comes first, because its state has most likely answered the clients.
   */
  private static List<Node> ready(List<Node> members, String before) throws IOException {
    boolean isDisputed = dispute(members).isPresent();
    List<Node> ready =
        members.stream()
            .filter(node -> node.status().getReady())
            .sorted(
                Comparator.comparing(
                        (Node node) -> (node.status().getRole() == Role.LEADER) != isDisputed)
                    .thenComparing(node -> !node.status().getReadReplica())
                    .thenComparing(node -> !node.status().getNodeId().equals(before)))
            .toList();
    if (ready.isEmpty()) {
      throw new IOException(
          members.stream()
              .map(Node::status)
              .map(
                  node ->
                      node.getNodeId()
                          + " is not ready"
                          + (node.getNotReadyReasonsCount() == 0
                              ? ""
                              : " (" + String.join("; ", node.getNotReadyReasonsList()) + ")"))
              .collect(Collectors.joining("; ", "no node is ready: ", "")));
    }
    return ready;
  }

  /** A node that is not ready may be replaying a dispute that has ended. */
  private static Optional<String> dispute(List<Node> nodes) {
    return nodes.stream()
        .map(Node::status)
        .filter(NodeStatus::getReady)
        .flatMap(status -> status.getProblemsList().stream())
        .filter(problem -> problem.getCause().equals(Problem.Cause.DISPUTED.label()))
        .map(problem -> HashDispute.findingIn(problem.getDetail()))
        .findFirst();
  }

  /** Tries the first hole in the log, then each later one, then the folder's end. */
  private Taken add(Inventory before, List<Node> ready) throws IOException {
    Damage found = Damage.in(before).sinceLastBackup(before);
    found.sentences().forEach(remarks);
    List<Long> starts = new ArrayList<>();
    found.log().list().forEach(hole -> starts.add(hole.getFirstLogIndex() - 1));
    before.records().last().ifPresent(last -> starts.add(before.lastRecorded()));
    starts.add(NEW_CHAIN);
    BackupRequest.Builder request = request(before, ready);
    for (long after : starts) {
      Optional<Taken> taken = add(before, ready, request.setAfterLogIndex(after).build());
      if (taken.isPresent()) {
        report(before, found, taken.get(), after);
        return taken.get();
      }
    }
    throw new IOException("the log that was sent does not continue its checkpoint");
  }

  private BackupRequest.Builder request(Inventory before, List<Node> ready) throws IOException {
    // Whatever was acknowledged by now, the leader has applied; without one nobody knows.
    long acknowledged =
        ready.stream()
            .map(Node::status)
            .filter(status -> status.getRole() == Role.LEADER)
            .mapToLong(NodeStatus::getAppliedLogIndex)
            .max()
            .orElseThrow(() -> new IOException("no node leads at the moment"));
    // A record is named after its last entry and never replaced; the next tick is a second away.
    BackupRequest.Builder request =
        BackupRequest.newBuilder()
            .setMinLogIndex(Math.max(acknowledged, before.lastRecorded() + 1));
    BackupRecord last = before.records().last().orElse(BackupRecord.getDefaultInstance());
    for (BackupFile file : last.getContents().getCheckpoint().getFilesList()) {
      if (before.fault(file).isEmpty()) {
        request.addHeldFiles(file.getSha256());
      }
    }
    return request;
  }

  /** From the first node that can; empty if none has the log that this request needs. */
  private Optional<Taken> add(Inventory before, List<Node> ready, BackupRequest request)
      throws IOException {
    Optional<String> dispute = dispute(ready);
    List<NodeException> failures = new ArrayList<>();
    for (Node node : ready) {
      try (Staging staging = new Staging(before)) {
        Download download = new Download(staging);
        BackupContents sent = download.from(node, sources, request);
        Optional<Taken> taken = commit(before, staging, sent, download.bytes(), dispute);
        failures.stream()
            .filter(failure -> isDamaged(failure) || dispute.isPresent())
            .forEach(failure -> remarks.accept("skipped " + failure.getMessage()));
        return taken;
      } catch (NodeException failure) {
        failures.add(failure);
      } catch (Verification.UnprovenException e) {
        if (Corruption.caused(e)) {
          // The path is that of a temporary copy; the damage is on the node.
          failures.add(
              new NodeException(
                  node,
                  Download.unusable(
                      "it sent damaged data: " + e.getMessage().replaceAll("\\S*/", ""))));
        } else if (dispute.isPresent()) {
          // The log may lead to the other side's state.
          failures.add(
              new NodeException(
                  node, Status.ABORTED.withDescription(e.getMessage()).asRuntimeException()));
        } else {
          throw e;
        }
      }
      if (isDamaged(failures.get(failures.size() - 1))) {
        sources.suspect(node);
      }
    }
    List<NodeException> ofIntact =
        failures.stream().filter(failure -> !isDamaged(failure)).toList();
    // A node that failed for another reason may still have the log.
    if (request.getAfterLogIndex() != NEW_CHAIN
        && !ofIntact.isEmpty()
        && all(ofIntact, Status.Code.OUT_OF_RANGE)) {
      return Optional.empty();
    }
    String reasons =
        failures.stream().map(NodeException::getMessage).collect(Collectors.joining("; "));
    throw all(failures, Status.Code.UNAUTHENTICATED)
        ? new NotLoggedInException(reasons)
        : new IOException(
            reasons
                + dispute
                    .map(
                        open ->
                            ". A dispute is open: "
                                + open
                                + "; see docs/operating/runbook.md#state-hashes-differ")
                    .orElse(""));
  }

  private static boolean isDamaged(NodeException failure) {
    return failure.code() == Status.Code.DATA_LOSS;
  }

  private static boolean all(List<NodeException> failures, Status.Code code) {
    return failures.stream().allMatch(failure -> failure.code() == code);
  }

  /** Empty if no intact checkpoint leads to the end of what was sent. */
  private Optional<Taken> commit(
      Inventory before, Staging staging, BackupContents sent, long bytes, Optional<String> dispute)
      throws IOException {
    long end = sent.getLastLogIndex();
    if (end <= before.lastRecorded()) {
      throw new IOException(
          sent.getNodeId() + " has applied nothing since the last backup: try again in a second");
    }
    BackupRecord.Builder record = BackupRecord.newBuilder().setFormat(RecordFile.FORMAT);
    record.setContents(sent).getContentsBuilder().setFirstLogIndex(firstNew(before, sent));
    Inventory after = staging.plan(record.build(), sent.getFirstLogIndex());
    Optional<BackupCheckpoint> earlier = newestLeadingTo(before.checkpoints(), after, end);
    Optional<BackupCheckpoint> proven =
        verify(
            new Verification(after, machine, staging.scratch()),
            earlier,
            newestLeadingTo(List.of(sent.getCheckpoint()), after, end),
            end);
    if (proven.isEmpty()) {
      return Optional.empty();
    }
    record.getContentsBuilder().setCheckpoint(withTakeovers(proven.get(), sent.getCheckpoint()));
    after = staging.plan(record.build(), sent.getFirstLogIndex());
    Damage left = Damage.in(after);
    record.addAllLostFiles(left.files().keySet().stream().map(after::relative).toList());
    record.addAllLostLog(left.log().list());
    record.setTakenMillis(clock.millis());
    dispute.ifPresent(record::setDispute);
    staging.commit(record.build(), remarks);
    Inventory committed = Inventory.of(folder, checks);
    return Optional.of(
        new Taken(
            record.build(),
            before.records().last().map(BackupRecord::getTakenMillis).orElse(0L),
            bytes,
            committed.span().minus(committed.restorable())));
  }

  /** The log behind an earlier checkpoint may need a jar that took over since. */
  private static BackupCheckpoint withTakeovers(BackupCheckpoint proven, BackupCheckpoint sent) {
    BackupCheckpoint.Builder all = proven.toBuilder();
    sent.getFilesList().stream()
        .filter(file -> Takeovers.isName(file.getName()) && !proven.getFilesList().contains(file))
        .forEach(all::addFiles);
    return all.build();
  }

  /** Log that was fetched again belongs to the earlier backups. */
  private static long firstNew(Inventory before, BackupContents sent) {
    return Math.max(sent.getFirstLogIndex(), before.lastRecorded() + 1);
  }

  private static Optional<BackupCheckpoint> newestLeadingTo(
      List<BackupCheckpoint> checkpoints, Inventory inventory, long end) throws IOException {
    for (BackupCheckpoint checkpoint : Lists.reverse(checkpoints)) {
      if (inventory.leadsTo(checkpoint, end)) {
        return Optional.of(checkpoint);
      }
    }
    return Optional.empty();
  }

  /**
   * Replays from the folder's checkpoint, and from the node's if that is newer; another node's can
   * be older. Returns the checkpoint to record.
   */
  private Optional<BackupCheckpoint> verify(
      Verification verification,
      Optional<BackupCheckpoint> earlier,
      Optional<BackupCheckpoint> sent,
      long end)
      throws IOException {
    if (earlier.isPresent()) {
      try {
        verification.check(earlier.get(), end);
        if (sent.isEmpty() || sent.get().getLogIndex() <= earlier.get().getLogIndex()) {
          return earlier;
        }
      } catch (Verification.UnprovenException e) {
        // If the earlier backups replay and this one does not, the fault is the node's.
        // Unless an earlier jar wrote the log, and the node has a checkpoint from behind it.
        boolean isPastOtherJar =
            e.mayBeOtherJar()
                && sent.isPresent()
                && sent.get().getLogIndex() > earlier.get().getLogIndex();
        if ((e.index() == end && !isPastOtherJar) || sent.equals(earlier)) {
          throw e;
        }
        remarks.accept("earlier backups may not be restorable: " + e.getMessage());
      }
    }
    if (sent.isPresent()) {
      verification.check(sent.get(), end);
    }
    return sent;
  }

  private void report(Inventory before, Damage found, Taken taken, long after) {
    if (!taken.record().getDispute().isEmpty()) {
      remarks.accept("WARNING: " + RecordedBackups.dispute(taken.record()));
    }
    boolean isNewChain = after == NEW_CHAIN && !before.backups().isEmpty();
    if (isNewChain) {
      remarks.accept(
          "no node that is ready has the log that continues "
              + folder.root()
              + ": this backup starts a new chain");
    }
    if (!isNewChain && found.isEmpty()) {
      return;
    }
    remarks.accept(
        taken.lost().isEmpty()
            ? "nothing is lost: every point from the oldest checkpoint on can be restored"
            : "lost: log index " + taken.lost() + " cannot be restored");
  }

  private void requireSameCluster(List<Node> members, BackupContents before) throws IOException {
    NodeStatus status =
        members.stream()
            .map(Node::status)
            .max(Comparator.comparing(NodeStatus::getReady))
            .orElseThrow();
    long life = status.getClusterLife();
    if (status.getClusterId().equals(before.getClusterId())
        && (before.getClusterLife() == 0 || before.getClusterLife() == life)) {
      return;
    }
    // A node that is still replaying may not know its incarnation yet.
    ready(members, "");
    throw new IOException(
        folder.root()
            + " holds backups of another cluster ("
            + before.getClusterId()
            + ", incarnation "
            + Incarnations.text(before.getClusterLife())
            + "; this is "
            + status.getClusterId()
            + ", incarnation "
            + Incarnations.text(life)
            + "): name another folder");
  }
}
