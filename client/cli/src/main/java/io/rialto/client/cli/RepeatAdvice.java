package io.rialto.client.cli;

import io.rialto.client.sdk.RialtoClient;

/** What to do about a command of unknown outcome. Its request id only protects it for a while. */
final class RepeatAdvice {

  private RepeatAdvice() {}

  static String of(RialtoClient client, String requestId) {
    long minutes = client.safeToRepeatFor(requestId).toMinutes();
    return minutes == 0
        ? "do not run it again: its request id is about to expire, and it could be applied twice."
            + " Read the account or the audit log to learn the outcome"
        : "run it again with --request-id "
            + requestId
            + " to learn it; it is applied once if that run ends within 10 minutes of the first"
            + " (at most "
            + minutes
            + " from now)";
  }
}
