package io.rialto.node.backup;

import io.rialto.proto.cluster.BackupPart;
import io.rialto.proto.cluster.BackupRequest;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;

/** The nodes that a backup can be taken from. */
interface Sources {

  /** A node, and where it is. */
  record Node(String endpoint, NodeStatus status) {}

  /**
   * The members that answer, ready or not. Needs no login.
   *
   * @throws IOException if none does; says why
   */
  List<Node> members() throws IOException;

  /** Logs in, if there are credentials to do so. Comes before {@link #backup}. */
  void logIn() throws IOException;

  /** Has a node that sent damaged data look for the damage. Does not wait for the result. */
  default void suspect(Node node) {}

  /** The node's {@code Backup} call; fails as a blocking gRPC stream does. */
  Iterator<BackupPart> backup(Node node, BackupRequest request);
}
