package io.rialto.client.cli;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.ParameterException;

/**
 * The schema by which a command line of a custom state machine is parsed.
 *
 * @param isConfirmed false if no node has answered, so that the schema is only that of a file. That
 *     serves for help and usage errors, and must be confirmed before a call is sent.
 */
public record MeantSchema(JarSchema schema, boolean isConfirmed) {

  private static final class Place {
    @ArgGroup(exclusive = true)
    ClusterPlace place = new ClusterPlace();
  }

  /**
   * Asks the cluster that the words mean.
   *
   * @return empty if there is no file, and the nodes run trading or do not answer
   * @throws IllegalArgumentException if the nodes serve no schema and the file is not in force
   */
  public static Optional<MeantSchema> of(
      List<String> words, ClusterVariables variables, Optional<JarSchema> file) {
    Optional<MeantSchema> unconfirmed = file.map(schema -> new MeantSchema(schema, false));
    Optional<ClientOptions> cluster = clusterOf(words, variables);
    if (cluster.isEmpty()) {
      return unconfirmed;
    }
    try (RialtoClient nodes = RialtoClient.connectFailFast(cluster.get())) {
      return SchemaInForce.ask(nodes, cluster.get().endpoints(), file)
          .join()
          .or(() -> file)
          .map(schema -> new MeantSchema(schema, true));
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof SchemaInForce.NotServedException refusal) {
        throw new IllegalArgumentException(refusal.getMessage(), failure);
      }
      return unconfirmed;
    }
  }

  /** Empty if the words name no usable cluster, which the subcommand itself will say. */
  private static Optional<ClientOptions> clusterOf(List<String> words, ClusterVariables variables) {
    Place named = new Place();
    CommandLine line = new CommandLine(named).setUnmatchedArgumentsAllowed(true);
    try {
      String[] all =
          Stream.concat(variables.naming(words).stream(), words.stream()).toArray(String[]::new);
      line.parseArgs(OptionFiles.resolve(line, all));
      return Optional.of(named.place.options());
    } catch (IOException | IllegalArgumentException | ParameterException unusable) {
      return Optional.empty();
    }
  }

  /** Why no call may be encoded with this schema; empty if one may. Blocks. */
  Optional<String> doubt(RialtoClient nodes, List<String> endpoints) {
    try {
      return SchemaInForce.ask(nodes, endpoints, Optional.of(schema))
          .join()
          .filter(inForce -> !inForce.digest().equals(schema.digest()))
          .map(other -> "another jar than the file is in force: run this again to use its schema");
    } catch (CompletionException failure) {
      return Optional.of(failure.getCause().getMessage());
    }
  }
}
