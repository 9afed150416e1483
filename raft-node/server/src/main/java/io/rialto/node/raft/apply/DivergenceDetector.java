package io.rialto.node.raft.apply;

import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.member.Membership;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.HashDispute;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.proto.log.HashReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts a replica whose state differs from the others', before it applies or answers anything else.
 * While no majority says which replica that is, it keeps the {@link HashDispute}. Thread-safe.
 *
 * <p>Each node extends a SHA-256 hash chain with every entry's changes. Every 1,000 entries and
 * every 5 s it reports its hash to the leader, which writes the reports into the log, and each node
 * compares them with its own hash as it applies them. A replica that differs from the majority
 * halts with exit code 35. If all voters have reported and no majority agrees, nobody can tell
 * which is right, so all halt.
 *
 * <p>During a dispute the cluster refuses commands and linearizable reads. That happens before the
 * log, so it changes no entry's result. Only reports for the disputed index decide it. The voters
 * and the leader keep repeating those, so that a node that has missed the first ones learns of the
 * dispute too.
 */
public final class DivergenceDetector {
  private static final Logger LOG = LoggerFactory.getLogger(DivergenceDetector.class);

  private final String nodeId;
  private final DisputeFile stored;
  private final CopiedState copy;
  private final HashJury jury;
  private final HostedMachine blueprint;
  private final AppliedEntries applied;
  private final DirectoryMark diverged;
  private final Runnable flush;
  private final FailStop failStop;

  /**
   * The lowest index for which another hash than this replica's was heard since its last report.
   */
  private long contradictedIndex = Long.MAX_VALUE;

  /**
   * @param directory the node's data directory
   * @param flush writes the rows to disk
   */
  DivergenceDetector(
      Membership membership,
      HostedMachine blueprint,
      AppliedEntries applied,
      Path directory,
      Runnable flush,
      FailStop failStop) {
    this.nodeId = membership.nodeId();
    this.jury = new HashJury(membership.nodeId(), membership::ids);
    this.stored = new DisputeFile(directory);
    this.copy = new CopiedState(directory);
    this.blueprint = blueprint;
    this.applied = applied;
    this.diverged = DirectoryMark.diverged(directory);
    this.flush = flush;
    this.failStop = failStop;
  }

  /** The state has been opened, at a start or after an install. */
  synchronized void loaded(Standing standing) throws IOException {
    copy.loaded(standing);
    stored.read();
    stored.dispute().ifPresent(jury::resume);
    stored.dispute().ifPresent(open -> LOG.error("{}", open.reason()));
  }

  /**
   * The leader's snapshot is about to replace the state. If a dispute is still open, the leader's
   * next entry says so. One side of a dispute halts instead: its state may be the only right one.
   */
  synchronized void installing(Standing standing) {
    Optional<HashDispute> own = dispute().filter(this::isSideOf);
    if (own.isPresent()) {
      haltIf(
          "the state of node %s is disputed at entry %d, and the leader's snapshot would replace it"
              .formatted(nodeId, own.get().logIndex()),
          standing);
      return;
    }
    try {
      copy.installing();
      stored.delete();
      jury.forget();
    } catch (IOException | UncheckedIOException e) {
      failStop.halt(ExitCode.STORE, "the install of a snapshot cannot be recorded", e);
    }
  }

  private boolean isSideOf(HashDispute open) {
    byte[] own = stored.ownHashAt(open.logIndex());
    return own != null && open.reports().contains(HashJury.report(nodeId, open.logIndex(), own));
  }

  /** Compares the hashes that an entry reports with this replica's. */
  synchronized void compare(List<HashReport> reports, Standing standing) {
    if (reports.isEmpty() && !copy.isUnconfirmed()) {
      return;
    }
    for (HashReport report : reports) {
      long index = report.getLogIndex();
      byte[] hash = report.getHash().toByteArray();
      byte[] own = ownHashAt(index);
      haltIf(jury.hear(report.getNodeId(), index, hash, own), standing);
      if (own != null && !Arrays.equals(own, hash)) {
        contradictedIndex = Math.min(contradictedIndex, index);
      }
    }
    try {
      store(jury.dispute());
      copy.confirmIfDue(jury.agreedIndex(), dispute().isPresent(), standing);
    } catch (IOException e) {
      failStop.halt(ExitCode.STORE, "a comparison of state hashes cannot be recorded", e);
    }
  }

  private void store(Optional<HashDispute> now) throws IOException {
    Optional<HashDispute> before = stored.dispute();
    if (now.equals(before)) {
      return;
    }
    if (now.isEmpty()) {
      stored.delete();
      LOG.info("the dispute about log index {} has ended", before.orElseThrow().logIndex());
      return;
    }
    stored.write(now.get(), ownHashAt(now.get().logIndex()));
    if (before.isEmpty()) {
      LOG.error("{}", now.get().reason());
    }
  }

  /** Null unless this replica has computed it, and still knows it. */
  private byte[] ownHashAt(long index) {
    byte[] recent = copy.covers(index) ? null : applied.hashAt(index);
    return recent == null ? stored.ownHashAt(index) : recent;
  }

  /** Never blocks. */
  public Optional<HashDispute> dispute() {
    return stored.dispute();
  }

  /**
   * What this node reports when {@code due} is due. A dispute waits for reports of its own index,
   * which may have been lost, or heard by another node before its restart. So this node repeats its
   * hash wherever it is contradicted, with the majority that it knows for it.
   */
  public synchronized List<HashReport> reportsWith(HashReport due) {
    if (copy.isUnconfirmed()) {
      return List.of();
    }
    Set<HashReport> reports = new LinkedHashSet<>();
    for (long index : List.of(dispute().map(HashDispute::logIndex).orElse(0L), contradictedIndex)) {
      byte[] own = ownHashAt(index);
      if (own != null) {
        reports.add(HashJury.report(due.getNodeId(), index, own));
        reports.addAll(jury.majorityAt(index));
      }
    }
    contradictedIndex = Long.MAX_VALUE;
    reports.add(due);
    return List.copyOf(reports);
  }

  /** Does nothing if the verdict is null. */
  void haltIf(String verdict, Standing standing) {
    if (verdict != null) {
      String reason = verdict + blueprint.code().map(jar -> likelyCause(jar, standing)).orElse("");
      diverged.set(reason);
      // No replay gives these rows again, and inspection and recovery need them.
      flush.run();
      failStop.halt(ExitCode.DIVERGED, reason, null);
    }
  }

  private static String likelyCause(Code configured, Standing standing) {
    return (standing.codeDigest().isEmpty()
            ? "; this node's jar " + configured + " answers the log differently than theirs, or its"
            : "; all nodes run jar "
                + Code.abbreviated(standing.codeDigest())
                + ", so probably its")
        + " rules use a clock, randomness or a field (docs/operating/state-machines.md)";
  }
}
