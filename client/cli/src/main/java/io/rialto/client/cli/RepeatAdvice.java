package io.rialto.client.cli;

import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.files.StandardOutput;
import java.time.Duration;
import java.util.Optional;

/**
 * What to do about a command of unknown outcome. Its request id only protects it for a while, and a
 * run that was given the id cannot know when the first run with that id started.
 */
final class RepeatAdvice {
  private static final String OTHERWISE =
      ", or the command could be applied twice. After that, read the account or the audit log";

  private RepeatAdvice() {}

  static String of(RialtoClient client, String requestId, RequestOptions request) {
    Duration left = client.safeToRepeatFor(requestId);
    if (left.toMinutes() == 0) {
      return "do not run it again: its request id is too old to settle it safely."
          + " Read the account or the audit log to learn the outcome";
    }
    return "run it again with --request-id "
        + requestId
        + " to learn it. That run "
        + (request.id().isPresent()
            ? rule(client) + " with this id"
            : "must end within " + roundedDown(left) + " from now")
        + OTHERWISE;
  }

  /** Has the id named on standard error if the output is lost. */
  static void noteRequestId(String requestId) {
    StandardOutput.noteChange("its request id is " + requestId);
  }

  /** That this run did nothing says nothing about an earlier run with the same id. */
  static Optional<String> afterRetry(
      RialtoClient client, CommandResult.Kind kind, RequestOptions request) {
    return request
        .id()
        .filter(id -> kind == CommandResult.Kind.RETRY)
        .map(
            id ->
                "if an earlier run with --request-id "
                    + id
                    + " had an unknown outcome, it still has. The next run "
                    + rule(client)
                    + OTHERWISE);
  }

  private static String rule(RialtoClient client) {
    // No request has the empty id, so it has the whole time.
    return "must end within "
        + roundedDown(client.safeToRepeatFor(""))
        + " of the start of the first run";
  }

  private static String roundedDown(Duration time) {
    if (time.toDays() >= 2) {
      return time.toDays() + " days";
    }
    return time.toMinutes() + (time.toMinutes() == 1 ? " minute" : " minutes");
  }
}
