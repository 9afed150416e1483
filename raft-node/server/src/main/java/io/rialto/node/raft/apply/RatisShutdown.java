package io.rialto.node.raft.apply;

import io.rialto.node.ops.ExitCode;
import io.rialto.node.ops.FailStop;
import io.rialto.node.ops.Membership;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts a node whose Ratis server has stopped by itself. Ratis does that after a failure and after
 * the node's removal alike, so the configuration decides the exit code. Any thread.
 */
public final class RatisShutdown {
  private static final Logger LOG = LoggerFactory.getLogger(RatisShutdown.class);

  private final CheckedSupplier<RaftServer.Division, IOException> division;
  private final Membership membership;
  private final Consumer<String> removed;
  private final FailStop failStop;

  RatisShutdown(
      CheckedSupplier<RaftServer.Division, IOException> division,
      Membership membership,
      Consumer<String> removed,
      FailStop failStop) {
    this.division = division;
    this.membership = membership;
    this.removed = removed;
    this.failStop = failStop;
  }

  public void halt(String how) {
    if (!haltIfRemoved()) {
      failStop.halt(ExitCode.ENGINE, how, null);
    }
  }

  /** Returns false if the log's latest configuration includes this node. */
  public boolean haltIfRemoved() {
    // A read replica does not get the entry that removes it: the leader tells it when it asks.
    if (membership.isReadReplica() || !isRemoved()) {
      return false;
    }
    haltAsRemoved("this node is no member any more");
    return true;
  }

  public void haltAsRemoved(String reason) {
    removed.accept(reason);
    failStop.halt(ExitCode.REMOVED, reason, null);
  }

  private boolean isRemoved() {
    try {
      RaftConfiguration latest = division.get().getRaftConf();
      // The members follow what is applied, which can lag behind the entry that added this node.
      return latest.getCurrentPeers().stream()
              .noneMatch(peer -> peer.getId().toString().equals(membership.nodeId()))
          && (!latest.getPreviousPeers().isEmpty() || !membership.has(membership.nodeId()));
    } catch (IOException e) {
      LOG.debug("Ratis no longer reports the cluster's members", e);
      return false;
    }
  }
}
