package org.apache.ratis.server.impl;

import io.rialto.ratis.PatchContext;
import io.rialto.ratis.Replaces;
import io.rialto.ratis.ReplyListener;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;

/**
 * Makes a follower check a request, append its entries and adopt their configuration in one step,
 * under the server's lock. Ratis appends after leaving the lock, so a vote, a candidacy or another
 * leader's request can come in between.
 */
final class AppendPatches {
  private AppendPatches() {}

  @Replaces(call = "updateConfiguration", in = "RaftServerImpl.appendEntriesAsync")
  static void appendUnderLock(ServerState state, List<LogEntryProto> entries, RaftServerImpl server)
      throws IOException {
    RaftLog log = state.getLog();
    List<LogEntryProto> fresh = withoutKnown(entries, log);
    if (fresh.isEmpty()) {
      return;
    }
    long first = fresh.get(0).getIndex();
    boolean truncates = first < log.getNextIndex();
    if (truncates) {
      prepareTruncation(server, first);
    }
    log.append(fresh);
    // After the append, whose truncation drops every configuration from its index on.
    state.updateConfiguration(fresh);
    PatchContext.of(server)
        .configuration()
        .committed()
        .filter(committed -> committed.getIndex() >= log.getNextIndex())
        .ifPresent(ahead -> state.setRaftConf(LogProtoUtils.toRaftConfiguration(ahead)));
    if (truncates) {
      // Until then the flush index counts the replaced entries, and a leader would rely on it.
      awaitWrites(server);
    }
  }

  private static List<LogEntryProto> withoutKnown(List<LogEntryProto> entries, RaftLog log) {
    int known = 0;
    while (known < entries.size() && log.contains(TermIndex.valueOf(entries.get(known)))) {
      known++;
    }
    return entries.subList(known, entries.size());
  }

  /** The reply waits for all writes so far, since a resent entry may be among them. */
  @Replaces(call = "append", in = "RaftServerImpl.appendEntriesAsync")
  static List<CompletableFuture<Long>> writesToAwait(
      RaftLog log, List<LogEntryProto> entries, RaftServerImpl server) {
    return List.of(PatchContext.of(server).lastWrite());
  }

  /**
   * A truncation renames a segment in memory before it does on disk, so a read in between finds no
   * file. The truncation holds the server's lock until the files are right.
   */
  @Replaces(call = "get", in = "StateMachineUpdater.applyLog")
  static LogEntryProto readToApply(
      RaftLog log, long index, @Replaces.CallerField("server") RaftServerImpl server)
      throws RaftLogIOException {
    try {
      return log.get(index);
    } catch (RaftLogIOException duringTruncation) {
      synchronized (server) {
        return log.get(index);
      }
    }
  }

  @Replaces(call = "onAppendEntriesReply", in = "LeaderStateImpl.onAppendEntriesReply")
  static void showReply(
      ReadIndexHeartbeats reads,
      LogAppender sender,
      AppendEntriesReplyProto reply,
      Predicate<Predicate<RaftPeerId>> hasMajority) {
    reads.onAppendEntriesReply(sender, reply, hasMajority);
    if (sender instanceof ReplyListener listener) {
      listener.replied(reply);
    }
  }

  static void prepareTruncation(RaftServerImpl server, long fromIndex) throws IOException {
    awaitWrites(server);
    PatchContext.reportingFailure(
        server.getStateMachine(),
        () ->
            PatchContext.of(server)
                .listener()
                .truncating(fromIndex, server.getState().getCurrentTerm()));
  }

  static void awaitWrites(RaftServerImpl server) throws IOException {
    await(PatchContext.of(server).lastWrite(), server);
  }

  /** A log writer that has failed or stopped leaves some futures incomplete for ever. */
  static void await(CompletableFuture<?> write, RaftServerImpl server) throws IOException {
    while (true) {
      try {
        IOUtils.getFromFuture(write, () -> "a write to the log", TimeDuration.ONE_SECOND);
        return;
      } catch (TimeoutIOException e) {
        server.assertLifeCycleState(LifeCycle.States.STARTING_OR_RUNNING);
      }
    }
  }
}
