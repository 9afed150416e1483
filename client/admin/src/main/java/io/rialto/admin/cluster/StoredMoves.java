package io.rialto.admin.cluster;

import io.rialto.client.cli.ClusterFile;
import io.rialto.proto.cluster.KnownAddresses;
import io.rialto.proto.cluster.MemberMove;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * What the data directories of a local cluster know of moves. In such a cluster {@code
 * cluster.json} has the last word on addresses, so the nodes need options where the two differ.
 */
final class StoredMoves {
  /** A node writes it from storage format 10 on: a checksum, and then {@link KnownAddresses}. */
  private static final String FILE = "addresses";

  private StoredMoves() {}

  /** Whether the node's directory is in a format that knows moves. */
  static boolean areKeptBy(ClusterFile.Node node) {
    return Files.exists(Path.of(node.data(), FILE));
  }

  /** Whether a voter's latest move names other addresses than the file. */
  static boolean contradict(ClusterFile file) {
    List<MemberMove> moves =
        file.voters().stream()
            .flatMap(voter -> read(voter).stream())
            .filter(move -> move.getClusterId().equals(file.clusterId()))
            .toList();
    return file.voters().stream()
        .anyMatch(
            voter ->
                moves.stream()
                    .filter(move -> move.getMember().getNodeId().equals(voter.id()))
                    .max(Comparator.comparingLong(MemberMove::getLogIndex))
                    .filter(latest -> !latest.getMember().equals(MoveOrders.memberOf(voter)))
                    .isPresent());
  }

  /** The node itself reports a file that it cannot read. */
  private static List<MemberMove> read(ClusterFile.Node node) {
    try (InputStream stored = Files.newInputStream(Path.of(node.data(), FILE))) {
      stored.skipNBytes(Integer.BYTES);
      return KnownAddresses.parseFrom(stored).getMovesList();
    } catch (IOException missingOrDamaged) {
      return List.of();
    }
  }
}
