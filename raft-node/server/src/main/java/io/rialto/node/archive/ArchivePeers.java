package io.rialto.node.archive;

import io.rialto.proto.archive.ArchiveNote;
import java.util.SortedSet;

/** The other nodes, as the archive needs them. Thread-safe. */
public interface ArchivePeers {
  String nodeId();

  /** The ids of the members that have a vote. */
  SortedSet<String> voters();

  /** Hands a note to the leader for the log, and returns at once. It may get lost. */
  void report(ArchiveNote.Builder note);
}
