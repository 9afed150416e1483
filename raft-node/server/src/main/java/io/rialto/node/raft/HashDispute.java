package io.rialto.node.raft;

import com.google.protobuf.ByteString;
import io.rialto.proto.log.HashReport;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Voters have reported different state hashes for one log index, and no majority has decided. That
 * proves a divergence, but not whose, so no replica's answers can be trusted.
 *
 * @param reports the reports for that index, by node id; at least two
 */
public record HashDispute(List<HashReport> reports) {
  private static final int HASH_BYTES_SHOWN = 8;
  private static final String CONSEQUENCE =
      ", so commands and linearizable reads are refused until a majority decides;"
          + " see docs/operating/disputes.md";

  public HashDispute {
    reports = List.copyOf(reports);
  }

  public long logIndex() {
    return reports.get(0).getLogIndex();
  }

  /** For clients, the status and the log. */
  public String reason() {
    return finding() + CONSEQUENCE;
  }

  /** The {@link #finding} in a {@link #reason} that a node has given. */
  public static String findingIn(String reason) {
    return reason.replace(CONSEQUENCE, "");
  }

  /** The log index, and each voter's hash there. */
  public String finding() {
    return "the state hashes differ at log index "
        + logIndex()
        + reports.stream()
            .map(report -> report.getNodeId() + "=" + shown(report.getHash()))
            .collect(Collectors.joining(" ", " (", ")"));
  }

  private static String shown(ByteString hash) {
    return HexFormat.of().formatHex(hash.toByteArray(), 0, Math.min(HASH_BYTES_SHOWN, hash.size()));
  }
}
