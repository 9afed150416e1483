package io.rialto.node.inspect;

import com.google.protobuf.ByteString;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.offline.EntryText;
import io.rialto.proto.log.HashReport;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The values of the hash chain that a replica is known to have had: those stored with its rows, and
 * those that it reported into the log. A replay's hashes are not among them, since a replay may
 * give what the replica should have computed and not what it did.
 */
final class KnownHashes {

  private KnownHashes() {}

  /**
   * By log index.
   *
   * @param other its log may hold reports that the replica's own log lacks
   */
  static NavigableMap<Long, ByteString> of(Replica replica, Replica other) throws IOException {
    NavigableMap<Long, ByteString> hashes = new TreeMap<>(replica.recordedHashes());
    // Two copies of one node's directory share its id, so each has only its own log.
    boolean isPeer =
        replica.clusterId().equals(other.clusterId())
            && replica.isSameCluster(other)
            && !replica.nodeId().equals(other.nodeId());
    for (Replica holder : isPeer ? List.of(other, replica) : List.of(replica)) {
      holder
          .history()
          .log()
          .forEach(
              0,
              Long.MAX_VALUE,
              stored ->
                  EntryText.parsed(stored).stream()
                      .flatMap(entry -> entry.getHashReportsList().stream())
                      .filter(report -> isOf(replica, report))
                      .forEach(report -> hashes.put(report.getLogIndex(), report.getHash())));
    }
    replica.history().headers(replica.work()).values().forEach(rows -> put(hashes, rows.applied()));
    return hashes;
  }

  private static boolean isOf(Replica replica, HashReport report) {
    return !replica.nodeId().isEmpty() && report.getNodeId().equals(replica.nodeId());
  }

  private static void put(NavigableMap<Long, ByteString> hashes, AppliedMark mark) {
    hashes.put(mark.index(), ByteString.copyFrom(mark.hash()));
  }
}
