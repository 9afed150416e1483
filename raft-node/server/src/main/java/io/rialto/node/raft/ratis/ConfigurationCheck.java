package io.rialto.node.raft.ratis;

import io.rialto.ratis.PatchContext;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Checks that Ratis counts quorums by the newest configuration: no later one is committed or in the
 * log. For one thread.
 */
final class ConfigurationCheck {
  private ConfigurationCheck() {}

  /**
   * Takes the server's lock only to confirm a suspicion, because a hung disk can hold it. Without
   * the lock, a request that is half processed can look like a violation.
   */
  static Optional<String> violation(RaftServer.Division server) {
    if (ignoredIndex(server).isEmpty()) {
      return Optional.empty();
    }
    synchronized (server) {
      return ignoredIndex(server)
          .map(
              index ->
                  "Ratis uses "
                      + server.getRaftConf()
                      + ", but entry "
                      + index
                      + " is a newer configuration");
    }
  }

  private static Optional<Long> ignoredIndex(RaftServer.Division server) {
    long used = server.getRaftConf().getLogEntryIndex();
    long applied = server.getInfo().getLastAppliedIndex();
    return PatchContext.of(server)
        .configuration()
        .committed()
        .map(LogEntryProto::getIndex)
        .filter(index -> used < index && index <= applied)
        .or(() -> configurationAfter(Math.max(used, applied), server.getRaftLog()));
  }

  private static Optional<Long> configurationAfter(long index, RaftLog log) {
    Lock lock = RatisInternals.logLock(log).readLock();
    if (!lock.tryLock()) {
      return Optional.empty();
    }
    try {
      return Stream.of(log.getEntries(Math.max(index + 1, log.getStartIndex()), Long.MAX_VALUE))
          .filter(entry -> entry.getLogEntryBodyCase() == LogEntryBodyCase.CONFIGURATIONENTRY)
          .map(LogEntryHeader::getIndex)
          .findFirst();
    } finally {
      lock.unlock();
    }
  }
}
