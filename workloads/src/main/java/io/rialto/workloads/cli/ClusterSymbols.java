package io.rialto.workloads.cli;

import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.trading.Command;
import io.rialto.workloads.MalformedLine;
import io.rialto.workloads.WorkloadCommand;
import io.rialto.workloads.WorkloadLine;
import io.rialto.workloads.WorkloadReader;
import io.rialto.workloads.WorkloadSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A symbol that the cluster would refuse makes its line malformed. It is asked at most once. */
final class ClusterSymbols {
  private final RialtoClient client;
  private final List<String> endpoints;
  private Boolean isCourse;

  ClusterSymbols(RialtoClient client, List<String> endpoints) {
    this.client = client;
    this.endpoints = endpoints;
  }

  /** The file's first such line; empty if there is none, or no node says its setting. */
  Optional<MalformedLine> firstRefused(Path file) throws IOException {
    try (WorkloadReader reader = WorkloadReader.open(file)) {
      for (WorkloadLine line = reader.next(); line != null; line = reader.next()) {
        if (judged(line) instanceof MalformedLine refused && !refused.isOutOfRange()) {
          return Optional.of(refused);
        }
      }
    }
    return Optional.empty();
  }

  /** The same lines, with such ones malformed. */
  WorkloadSource checked(WorkloadSource source) {
    return new WorkloadSource() {
      @Override
      public WorkloadLine next() throws IOException {
        return judged(source.next());
      }

      @Override
      public boolean isReady() {
        return source.isReady();
      }

      @Override
      public void close() throws IOException {
        source.close();
      }
    };
  }

  private WorkloadLine judged(WorkloadLine line) {
    if (!(line instanceof WorkloadCommand parsed)) {
      return line;
    }
    Command command = parsed.command();
    Optional<String> fault = CommandShape.check(command);
    if (fault.isPresent() && isCourse == null) {
      isCourse = hasCourseSymbols();
    }
    if (fault.isEmpty() || !isCourse) {
      return line;
    }
    String text =
        String.join(",", command.getKind().name(), command.getUser(), command.getSymbol());
    String reason = SymbolRules.withSwitchAdvice(fault.get());
    return new MalformedLine(parsed.place(), parsed.number(), text, reason, false);
  }

  /** A node that lags still says {@code course}, so only ready ones count, and all of them. */
  private boolean hasCourseSymbols() {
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
