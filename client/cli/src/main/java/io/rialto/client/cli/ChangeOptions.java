package io.rialto.client.cli;

import com.google.protobuf.Message;
import io.rialto.client.sdk.AccessClient;
import io.rialto.files.StandardOutput;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The request id of a subcommand that changes users or settings. */
final class ChangeOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  private String id = UUID.randomUUID().toString();
  private boolean isGiven;
  private final Map<Message, Integer> steps = new HashMap<>();

  @Option(names = "--request-id", paramLabel = "ID", description = RequestOptions.ID_HELP)
  void setId(String given) {
    if (!given.matches("[!-~]([ -~]{0,62}[!-~])?")) {
      throw new ParameterException(
          spec.commandLine(),
          "--request-id must be 1 to 64 printable ASCII characters, with no blank at either end");
    }
    id = given;
    isGiven = true;
  }

  /** Empty for a subcommand that has no such option. */
  static Optional<ChangeOptions> of(CommandSpec subcommand) {
    return subcommand.mixins().values().stream()
        .map(CommandSpec::userObject)
        .filter(ChangeOptions.class::isInstance)
        .map(ChangeOptions.class::cast)
        .findAny();
  }

  /** For a change that is about to be sent. It is named if standard output is lost. */
  String id() {
    StandardOutput.noteChange("its request id is " + id);
    return id;
  }

  /** For a subcommand that makes one change. */
  AccessClient applyTo(AccessClient client) {
    return with(client, id());
  }

  /** For one of several changes. */
  AccessClient applyTo(AccessClient client, Message step) {
    return with(client, idOf(step));
  }

  private AccessClient with(AccessClient client, String requestId) {
    return isGiven ? client.withRequestId(requestId) : client.withNewRequestId(requestId);
  }

  /**
   * The id of one of several changes. Another run with this {@link #id} gets the same for the same
   * request. A request that one run sends again, after a rejection, gets another.
   */
  String idOf(Message step) {
    String name =
        String.join(
            "\n",
            id,
            step.getDescriptorForType().getFullName(),
            HexFormat.of().formatHex(step.toByteArray()),
            steps.merge(step, 1, Integer::sum).toString());
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
  }

  String adviceIfUnknown() {
    return "to settle it, run the same command again with --request-id "
        + id
        + " (before storage format 11, check first that it would undo no later change)";
  }
}
