package io.rialto.workloads.cli;

import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.shape.CommandShape;
import io.rialto.workloads.WorkloadCommand;
import io.rialto.workloads.WorkloadLine;
import io.rialto.workloads.WorkloadReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** With {@code --strict}, a symbol that the cluster would refuse makes its line malformed. */
final class StrictSymbols {
  private StrictSymbols() {}

  /** The first such line and its fault; empty if there is none, or no node says its setting. */
  static Optional<String> refusal(Path file, RialtoClient client, List<String> endpoints)
      throws IOException {
    return firstLongSymbol(file).filter(line -> hasCourseSymbols(client, endpoints));
  }

  private static Optional<String> firstLongSymbol(Path file) throws IOException {
    try (WorkloadReader reader = WorkloadReader.open(file)) {
      for (WorkloadLine line = reader.next(); line != null; line = reader.next()) {
        if (line instanceof WorkloadCommand parsed
            && CommandShape.check(parsed.command()).isPresent()) {
          return CommandShape.check(parsed.command())
              .map(fault -> WorkloadLine.name(parsed.place(), parsed.number()) + ": " + fault);
        }
      }
    }
    return Optional.empty();
  }

  /** A node that lags still says {@code course}, so only ready ones count, and all of them. */
  private static boolean hasCourseSymbols(RialtoClient client, List<String> endpoints) {
    List<NodeStatus> ready =
        endpoints.stream()
            .map(
                endpoint ->
                    client
                        .status(endpoint, 0)
                        .exceptionally(silent -> NodeStatus.getDefaultInstance())
                        .join())
            .filter(NodeStatus::getReady)
            .toList();
    return !ready.isEmpty() && ready.stream().allMatch(node -> node.getSymbols() == Symbols.COURSE);
  }
}
