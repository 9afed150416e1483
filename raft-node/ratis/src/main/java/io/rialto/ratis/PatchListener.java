package io.rialto.ratis;

import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/** What the patches tell and ask the node. An exception from it counts as a failure of the log. */
public interface PatchListener {
  /** Log or snapshot have been fsynced up to this index, and no reply says so yet. */
  default void synced(long index) throws IOException {}

  /** The log writer is about to write this joint configuration. */
  default void changingMembers(LogEntryProto joint) throws IOException {}

  /** What is synced next lies in a new file: a segment, or a received snapshot. */
  default void fileStarted() {}

  /**
   * A leader is about to replace the log from this index on. No write is in flight, and the
   * server's lock is held.
   */
  default void truncating(long fromIndex, long leaderTerm) throws IOException {}

  /**
   * While the log may lack entries that this server has acknowledged: the entry that a candidate's
   * log must reach to get its vote. The server does not stand for election meanwhile.
   */
  default Optional<TermIndex> voteFloor() {
    return Optional.empty();
  }
}
