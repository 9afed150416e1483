package io.rialto.client.cli;

import io.rialto.client.sdk.RialtoClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Which cluster is meant, and how long it is tried. */
final class ClusterOptions {

  /** The longest deadline: a day. */
  private static final int DEADLINE_SECONDS_MAX = 86_400;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @ArgGroup(exclusive = true)
  private ClusterPlace place = new ClusterPlace();

  @Option(
      names = "--deadline",
      paramLabel = "SECONDS",
      defaultValue = "30",
      description = "Time limit including all retries, 1 to 86400 (default: ${DEFAULT-VALUE}).")
  private int deadlineSeconds;

  @Option(
      names = "--as",
      paramLabel = "USER",
      description = "Use this user's stored login (default: the most recent login).")
  private String user;

  /** Connects; a cluster that cannot be found or named is the user's error. */
  RialtoClient connect() {
    if (deadlineSeconds < 1 || deadlineSeconds > DEADLINE_SECONDS_MAX) {
      throw new ParameterException(
          spec.commandLine(),
          "--deadline must be 1 to " + DEADLINE_SECONDS_MAX + " seconds, not " + deadlineSeconds);
    }
    try {
      return Connector.of(spec).connect(place.options(user).withDeadline(deadline()));
    } catch (IOException fault) {
      throw new NoClusterException(Reason.of(fault), fault);
    } catch (IllegalArgumentException fault) {
      throw new NoClusterException(fault.getMessage(), fault);
    }
  }

  List<String> endpoints() throws IOException {
    return place.endpoints();
  }

  Duration deadline() {
    return Duration.ofSeconds(deadlineSeconds);
  }

  /** Whether its file names another machine than trading. */
  boolean hasAnotherMachine() throws IOException {
    return place.machine().isPresent();
  }
}
