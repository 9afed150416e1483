package io.rialto.node.raft.apply;

import io.rialto.node.hosting.HostedMachine;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.ops.DirectoryMark;
import io.rialto.node.ops.ExitCode;
import io.rialto.node.ops.FailStop;
import io.rialto.node.ops.Membership;
import io.rialto.proto.log.HashReport;
import java.nio.file.Path;
import java.util.List;

/**
 * Halts a replica whose state differs from the others', before it applies or answers anything else.
 * Runs on the apply thread.
 */
final class DivergenceDetector {
  private final HashJury jury;
  private final HostedMachine blueprint;
  private final AppliedEntries applied;
  private final DirectoryMark diverged;
  private final Runnable flush;
  private final FailStop failStop;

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
    this.jury = new HashJury(membership.nodeId(), membership::ids);
    this.blueprint = blueprint;
    this.applied = applied;
    this.diverged = DirectoryMark.diverged(directory);
    this.flush = flush;
    this.failStop = failStop;
  }

  /** Compares the hashes that an entry reports with this replica's. */
  void compare(List<HashReport> reports, Standing standing) {
    for (HashReport report : reports) {
      long index = report.getLogIndex();
      haltIf(
          jury.hear(
              report.getNodeId(), index, report.getHash().toByteArray(), applied.hashAt(index)),
          standing);
    }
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
