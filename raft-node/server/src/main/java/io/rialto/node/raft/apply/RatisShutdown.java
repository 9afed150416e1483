package io.rialto.node.raft.apply;

import io.rialto.node.member.Membership;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.raft.ratis.RunningLog;
import java.io.IOException;
import java.util.Optional;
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
    Optional<LogDamagedException> damage = logDamage();
    if (damage.isPresent() || !haltIfRemoved()) {
      failStop.halt(
          damage.isPresent() ? ExitCode.LOG_DAMAGED : ExitCode.ENGINE, how, damage.orElse(null));
    }
  }

  /** Ratis stops if it cannot read an entry that it is to apply, and does not pass the cause on. */
  private Optional<LogDamagedException> logDamage() {
    try {
      return new RunningLog(division.get()).unappliedDamage();
    } catch (IOException | RuntimeException e) {
      LOG.debug("the log cannot be verified", e);
      return Optional.empty();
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
