package io.rialto.node.machine.chassis;

import java.util.List;

/** What a node reports about the archive; no caller can ask for it. A stale note is ignored. */
public sealed interface ArchiveNote extends Operation {

  /** A node has uploaded the segment after the watermark, and read it back. */
  record Propose(Segment segment) implements ArchiveNote {}

  /**
   * A node has read the pending segment from the store, and it matches the node's own rows.
   *
   * @param voters who has to confirm, as the leader knew them
   */
  record Confirm(String node, int store, String name, List<String> voters) implements ArchiveNote {}

  /** Why a node cannot archive; empty once it can again. */
  record Fault(String node, String text) implements ArchiveNote {}

  /** Whether a store holds the segments of a range; since storage format 7. */
  record Finding(int store, LogRanges.Range range, boolean isHeld) implements ArchiveNote {}

  /** Since storage format 7. */
  record MoveProgress(ArchiveHoldings.Move move) implements ArchiveNote {}

  /** A read has met cold storage. */
  record RequestRestore(Restore restore) implements ArchiveNote {}

  record RestoreProgress(Restore restore) implements ArchiveNote {}
}
