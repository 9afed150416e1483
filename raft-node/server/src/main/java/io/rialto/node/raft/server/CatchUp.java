package io.rialto.node.raft.server;

import io.rialto.node.process.Schedulers;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.apply.MachineHost;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedOperation;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node may conclude from its state after a start. Every cluster begins with authentication
 * disabled, so a state that is being replayed shows an open cluster whatever came later. No clock
 * is asked: a node's may be wrong. Thread-safe.
 */
final class CatchUp {
  private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

  private final MachineHost host;
  private final boolean startedWithData;
  private volatile RaftServer.Division division;
  private volatile boolean isDone;

  /** The term and the commit index of the first leader that this node heard of. */
  private volatile TermIndex goal;

  // Guarded by this.
  private TermIndex scannedTo;
  private CompletableFuture<Boolean> scan;

  /**
   * @param startedWithData false for a node that is new, or whose directory was emptied
   */
  CatchUp(MachineHost host, boolean startedWithData) {
    this.host = host;
    this.startedWithData = startedWithData;
    // At each entry, so that the answer is there if the leader is lost before anybody asks.
    host.applied().onEach(result -> isDone());
  }

  void start(RaftServer.Division started) {
    division = started;
  }

  /** See {@code ReplicatedMachine.hasCaughtUp}. */
  boolean isDone() {
    if (!isDone && division != null) {
      if (goal == null) {
        goal = leadersCommit();
      }
      TermIndex wanted = goal;
      TermIndex applied = host.getLastAppliedTermIndex();
      // A new leader's commit index may lag; an entry of its term is behind all committed ones.
      if (host.leaderReady()
          || (wanted != null
              && applied.getTerm() >= wanted.getTerm()
              && applied.getIndex() >= wanted.getIndex())) {
        isDone = true;
      }
    }
    return isDone;
  }

  private TermIndex leadersCommit() {
    RaftPeerId leader = division.getInfo().getLeaderId();
    if (leader == null) {
      return null;
    }
    for (CommitInfoProto info : division.getCommitInfos()) {
      if (info.getServer().getId().equals(leader.toByteString())) {
        return TermIndex.valueOf(division.getInfo().getCurrentTerm(), info.getCommitIndex());
      }
    }
    return null;
  }

  /** See {@code ReplicatedMachine.logShowsOpen}. The log is read again only when it has changed. */
  synchronized CompletableFuture<Boolean> logShowsOpen() {
    if (!startedWithData || division == null) {
      return CompletableFuture.completedFuture(false);
    }
    RaftLog log = division.getRaftLog();
    TermIndex last = log.getLastEntryTermIndex();
    if (scan == null || (scan.isDone() && !Objects.equals(last, scannedTo))) {
      scannedTo = last;
      scan =
          CompletableFuture.supplyAsync(
              () -> isOpenToTheEnd(log), Schedulers.threadPerTask("raft-log-scan"));
    }
    return scan.copy();
  }

  private boolean isOpenToTheEnd(RaftLog log) {
    try {
      for (long index = host.standing().applied().index() + 1;
          index < log.getNextIndex();
          index++) {
        LogEntryProto logged = log.get(index);
        if (logged != null && enablesAuthentication(logged)) {
          return false;
        }
      }
      return log.getNextIndex() > 0;
    } catch (IOException | NotOpenException e) {
      LOG.warn("the log cannot be read to see whether authentication is enabled", e);
      return false;
    }
  }

  private static boolean enablesAuthentication(LogEntryProto logged) throws IOException {
    LogEntry entry =
        LogEntry.parseFrom(logged.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
    for (LoggedOperation operation : entry.getOperationsList()) {
      if (operation.hasClose() || operation.getSetAccess().getIsClosed()) {
        return true;
      }
    }
    return false;
  }
}
