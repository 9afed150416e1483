package io.rialto.node.recovery;

import io.rialto.node.ops.DirectoryMark;
import io.rialto.node.ops.Identity;
import io.rialto.node.ops.Identity.ForeignDirectoryException;
import io.rialto.node.raft.ratis.StoredReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A node's data directory, as somebody finds it after the loss of others.
 *
 * @param identity whose it is; empty if nobody's
 * @param replica what it holds; empty if that is nothing, or of no use
 * @param remark for people: what it holds, or why it is of no use
 */
record SurvivingDisk(
    Path directory, Optional<Identity> identity, Optional<StoredReplica> replica, String remark) {

  static SurvivingDisk look(Path directory) {
    Optional<Identity> identity = Optional.empty();
    try {
      identity = Identity.in(directory);
      String diverged = DirectoryMark.diverged(directory).reason();
      if (identity.isEmpty() || diverged != null) {
        String remark = diverged == null ? "holds no node's data" : "diverged: " + diverged;
        return new SurvivingDisk(directory, identity, Optional.empty(), remark);
      }
      Optional<StoredReplica> replica = StoredReplica.in(directory, identity.get().clusterId());
      String remark = replica.map(SurvivingDisk::end).orElse("holds no data");
      return new SurvivingDisk(directory, identity, replica, remark);
    } catch (IOException | ForeignDirectoryException unusable) {
      return new SurvivingDisk(directory, identity, Optional.empty(), unusable.getMessage());
    }
  }

  /** "log index 1204 of term 5, 2026-12-19T18:02:11.482Z". */
  private static String end(StoredReplica replica) {
    String place = "log index " + replica.index() + " of term " + replica.term();
    return replica.timeMillis() == 0
        ? place
        : place + ", " + Instant.ofEpochMilli(replica.timeMillis());
  }

  /** The node's id, or where it was looked for. */
  String name() {
    return identity.map(Identity::nodeId).orElse(directory.toString());
  }
}
