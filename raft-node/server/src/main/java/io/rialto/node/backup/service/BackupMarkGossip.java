package io.rialto.node.backup.service;

import com.google.common.util.concurrent.MoreExecutors;
import io.rialto.node.backup.source.NodeBackups;
import io.rialto.node.cluster.peers.Peers;
import io.rialto.node.process.Schedulers;
import io.rialto.node.raft.NotOpenException;
import io.rialto.proto.cluster.BackupMarksReply;
import io.rialto.proto.cluster.BackupMarksRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the other members' backup marks regularly, because a backup tells only the nodes that it
 * reaches. After a start, the node raises no backup alarm until a majority has answered: a backup
 * needs a quorum, so one of those has heard of the latest.
 *
 * <p>So a node that returns, joins or was rebuilt judges each folder by the newest backup that any
 * node knows of. Alarms survive a restart. The one about log that was let go appears only on the
 * nodes that deleted it. A node that has missed more removals than {@code KnownMarks} remembers can
 * bring an old folder's alarm back, until that folder is forgotten again.
 */
public final class BackupMarkGossip implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BackupMarkGossip.class);
  private static final long PAUSE_SECONDS = 2;
  private static final long CALL_SECONDS_MAX = 5;

  /** Without a majority, the node judges by its own marks after so long. */
  private static final long UNINFORMED_SECONDS_MAX = 30;

  private final NodeBackups backups;
  private final Peers peers;
  private final String clusterId;
  private final ScheduledExecutorService thread = Schedulers.daemon("rialto-backup-marks");
  private boolean isFailing;

  public BackupMarkGossip(NodeBackups backups, Peers peers, String clusterId) {
    this.backups = backups;
    this.peers = peers;
    this.clusterId = clusterId;
  }

  /** To be called once Ratis has started. Does nothing after {@link #close}. */
  public synchronized void start() {
    if (!thread.isShutdown()) {
      long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(UNINFORMED_SECONDS_MAX);
      thread.scheduleWithFixedDelay(() -> round(deadlineNanos), 0, PAUSE_SECONDS, TimeUnit.SECONDS);
    }
  }

  private void round(long deadlineNanos) {
    boolean hasMajority = false;
    try {
      hasMajority = learnFromAll();
      isFailing = false;
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    } catch (NotOpenException installing) {
      LOG.debug("the backup marks are merged once the state is open", installing);
    } catch (IOException | RuntimeException e) {
      if (!isFailing && !thread.isShutdown()) {
        LOG.warn("backup: the other nodes' marks could not be merged", e);
      }
      isFailing = true;
    }
    if (hasMajority || System.nanoTime() - deadlineNanos >= 0) {
      backups.informed();
    }
  }

  /** Returns whether a majority has answered, with this node. */
  private boolean learnFromAll() throws IOException, InterruptedException {
    List<Future<BackupMarksReply>> replies =
        peers.leaders().others().stream().map(this::ask).toList();
    int answered = 1;
    for (Future<BackupMarksReply> reply : replies) {
      answered += learnFrom(reply) ? 1 : 0;
    }
    return 2 * answered > replies.size() + 1;
  }

  private Future<BackupMarksReply> ask(String otherId) {
    return ClusterGrpc.newFutureStub(peers.connections().peer(otherId))
        .withDeadlineAfter(CALL_SECONDS_MAX, TimeUnit.SECONDS)
        .readBackupMarks(BackupMarksRequest.getDefaultInstance());
  }

  /** Returns whether a member of this cluster has answered. */
  private boolean learnFrom(Future<BackupMarksReply> asked)
      throws IOException, InterruptedException {
    BackupMarksReply reply;
    try {
      reply = asked.get();
    } catch (ExecutionException e) {
      LOG.trace("a member has not told its backup marks", e);
      return false;
    }
    // Another cluster's log indexes mean nothing here.
    boolean isOwn =
        reply.getClusterId().equals(clusterId)
            && reply.getClusterLife() == peers.machine().standing().clusterLife();
    if (isOwn) {
      backups.learn(BackupMarkProtos.fromReply(reply));
    }
    return isOwn;
  }

  /** Waits for a write in progress. To be called before the connections are closed. */
  @Override
  public synchronized void close() {
    thread.shutdownNow();
    MoreExecutors.shutdownAndAwaitTermination(thread, CALL_SECONDS_MAX, TimeUnit.SECONDS);
  }
}
