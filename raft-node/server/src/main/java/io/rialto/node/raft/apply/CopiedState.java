package io.rialto.node.raft.apply;

import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.raft.RaftLimits;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Knows whether this replica's state comes from a snapshot that may be a diverged leader's. Such a
 * replica agrees with that leader without having computed anything, so it must not report its hash.
 *
 * <p>The copy is confirmed when a majority agrees at or after its index. That cannot happen while
 * too many voters are down or copies themselves, so a time without a dispute confirms it too. One
 * thread at a time.
 *
 * <p>Until then the node votes, serves and compares its own hash with the others' reports as usual.
 */
final class CopiedState {
  private final DirectoryMark mark;
  private boolean isUnconfirmed;
  private long index;
  private long steadyMillis;
  private long waitedMillis;

  CopiedState(Path dataDirectory) {
    mark = DirectoryMark.copied(dataDirectory);
  }

  /** Before the snapshot is put in place, so that no crash leaves a copy without the marker. */
  void installing() {
    mark.set("the state is the leader's snapshot, which no comparison has confirmed yet");
    isUnconfirmed = true;
  }

  /** After a restart all of the state counts as copied, which errs on the safe side. */
  void loaded(Standing standing) throws IOException {
    isUnconfirmed = mark.reason() != null;
    if (isUnconfirmed) {
      index = standing.applied().index();
      steadyMillis = standing.steadyMillis();
      waitedMillis = 0;
    }
  }

  /** {@code agreedIndex} is the latest one for which a majority has reported the same hash. */
  void confirmIfDue(long agreedIndex, boolean isDisputed, Standing standing) throws IOException {
    // Before storage format 7, steady time jumps over an outage, in which nobody has compared.
    long stepMillis =
        Math.min(standing.steadyMillis() - steadyMillis, RaftLimits.HASH_REPORT_MILLIS);
    steadyMillis = standing.steadyMillis();
    waitedMillis += Math.max(0, stepMillis);
    boolean isUnopposed = !isDisputed && waitedMillis >= RaftLimits.COPY_UNCONFIRMED_MILLIS;
    if (isUnconfirmed && (agreedIndex >= index || isUnopposed)) {
      mark.clear();
      isUnconfirmed = false;
    }
  }

  boolean isUnconfirmed() {
    return isUnconfirmed;
  }

  /** Whether the entry's effects came with the snapshot. */
  boolean covers(long entryIndex) {
    return entryIndex <= index;
  }
}
