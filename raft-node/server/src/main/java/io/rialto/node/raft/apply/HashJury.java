package io.rialto.node.raft.apply;

import com.google.protobuf.ByteString;
import io.rialto.node.raft.HashDispute;
import io.rialto.node.raft.RaftLimits;
import io.rialto.proto.log.HashReport;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Compares what nodes report of their state after the same entry.
 *
 * <p>Reports stand in the log, so every node judges at the same entry: who differs from what a
 * majority reported is wrong and must halt; where all have reported and no majority agrees, nobody
 * can tell who is right, and all must halt.
 *
 * <p>Until then, two different hashes are a {@link HashDispute}. Only reports for its own index
 * decide it: a replica that has copied one side's snapshot agrees with that side at every later
 * index, but has no hash for that one. One thread.
 */
final class HashJury {
  private final String self;
  private final Supplier<? extends Set<String>> voters;
  private final TreeMap<Long, Map<String, byte[]>> reports = new TreeMap<>();
  private long agreedIndex;

  /** 0 without a dispute. */
  private long disputedIndex;

  /**
   * @param voters the ids of the members that have a vote, as the log says them up to the moment;
   *     what others report does not count
   */
  HashJury(String self, Supplier<? extends Set<String>> voters) {
    this.self = self;
    this.voters = voters;
  }

  /**
   * Takes a report in.
   *
   * @param own this node's hash after that entry, or null if it does not know it
   * @return why this node must halt, or null
   */
  String hear(String node, long index, byte[] hash, byte[] own) {
    Map<String, byte[]> heard = reports.computeIfAbsent(index, ignored -> new TreeMap<>());
    boolean isNews = !Arrays.equals(heard.put(node, hash), hash);
    if (reports.size() > RaftLimits.HASH_INDEXES_MAX) {
      long oldest = reports.firstKey();
      reports.remove(oldest == disputedIndex ? reports.higherKey(oldest) : oldest);
    }
    Map<String, byte[]> counted = ofVoters(heard);
    if (disputedIndex != 0 && index > disputedIndex) {
      endDisputeIfMoot(counted);
      return null;
    }
    int members = voters.get().size();
    byte[] majority = majority(counted, members);
    if (majority != null) {
      agreedIndex = Math.max(agreedIndex, index);
      if (index == disputedIndex) {
        disputedIndex = 0;
      }
      return own == null || Arrays.equals(own, majority)
          ? null
          : "after entry "
              + index
              + " node "
              + self
              + " has "
              + text(own)
              + ", while a majority has "
              + text(majority);
    }
    if (disputedIndex != 0 && index == disputedIndex) {
      endDisputeIfMoot(counted);
    } else if (disputedIndex == 0 && index > agreedIndex && differ(counted)) {
      disputedIndex = index;
    }
    // Repeated reports halt nobody, so an operator can remove the missing voter and then one side.
    return counted.size() < members || !isNews || own == null
        ? null
        : "after entry " + index + " no two nodes of a majority agree: " + text(counted);
  }

  /** One side has been removed, or all sides have the same hash at a later index. */
  private void endDisputeIfMoot(Map<String, byte[]> later) {
    Map<String, byte[]> sides = ofVoters(reports.get(disputedIndex));
    if (!differ(sides) || (later.keySet().containsAll(sides.keySet()) && !differ(later))) {
      disputedIndex = 0;
    }
  }

  /** Takes up the dispute that was open before a restart. */
  void resume(HashDispute dispute) {
    disputedIndex = dispute.logIndex();
    Map<String, byte[]> heard = new TreeMap<>();
    dispute.reports().forEach(told -> heard.put(told.getNodeId(), told.getHash().toByteArray()));
    reports.put(disputedIndex, heard);
  }

  /** For a node that skips entries, one of which may have ended the dispute. */
  void forget() {
    reports.clear();
    disputedIndex = 0;
  }

  Optional<HashDispute> dispute() {
    return disputedIndex == 0
        ? Optional.empty()
        : Optional.of(new HashDispute(reports(disputedIndex, reports.get(disputedIndex))));
  }

  /** The latest index for which a majority has reported one hash; 0 if none is known. */
  long agreedIndex() {
    return agreedIndex;
  }

  /** The reports that form a majority for the index; none if there is no such majority. */
  List<HashReport> majorityAt(long index) {
    Map<String, byte[]> counted = ofVoters(reports.getOrDefault(index, Map.of()));
    byte[] majority = majority(counted, voters.get().size());
    counted.values().removeIf(hash -> !Arrays.equals(hash, majority));
    return reports(index, counted);
  }

  static HashReport report(String node, long index, byte[] hash) {
    return HashReport.newBuilder()
        .setNodeId(node)
        .setLogIndex(index)
        .setHash(ByteString.copyFrom(hash))
        .build();
  }

  private static List<HashReport> reports(long index, Map<String, byte[]> heard) {
    return heard.entrySet().stream()
        .map(one -> report(one.getKey(), index, one.getValue()))
        .toList();
  }

  private Map<String, byte[]> ofVoters(Map<String, byte[]> heard) {
    Map<String, byte[]> counted = new TreeMap<>(heard);
    counted.keySet().retainAll(voters.get());
    return counted;
  }

  private static boolean differ(Map<String, byte[]> heard) {
    return heard.values().stream().map(ByteString::copyFrom).distinct().count() > 1;
  }

  private static byte[] majority(Map<String, byte[]> heard, int members) {
    for (byte[] candidate : heard.values()) {
      long agreeing =
          heard.values().stream().filter(hash -> Arrays.equals(hash, candidate)).count();
      if (agreeing > members / 2) {
        return candidate;
      }
    }
    return null;
  }

  private static String text(byte[] hash) {
    return HexFormat.of().formatHex(hash, 0, Math.min(8, hash.length));
  }

  private static String text(Map<String, byte[]> heard) {
    StringBuilder text = new StringBuilder();
    heard.forEach((node, hash) -> text.append(node).append('=').append(text(hash)).append(' '));
    return text.toString().strip();
  }
}
