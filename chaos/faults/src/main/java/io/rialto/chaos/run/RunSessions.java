package io.rialto.chaos.run;

import io.rialto.proto.trading.ResultCode;
import java.util.HashSet;
import java.util.Set;

/**
 * The sessions that a run's clients have had, over the lives of its cluster. A client that lives on
 * first sends under its former session; if it dies before it is told so, no node can resolve that
 * command. The run knows more than the SDK: it was sent to a life that never had this session.
 * Thread-safe.
 */
final class RunSessions {

  private final Set<Long> seen = new HashSet<>();
  private Set<Long> former = Set.of();

  /** To be called when nothing of an earlier life is under way. */
  synchronized void lifeBegins() {
    former = Set.copyOf(seen);
  }

  synchronized void saw(long session) {
    seen.add(session);
  }

  /** Whether a resolve's answer means that the command was not and will not be applied. */
  synchronized boolean neverApplies(long session, ResultCode answer) {
    return answer == ResultCode.CANCELLED
        || (answer == ResultCode.UNKNOWN_SESSION && former.contains(session));
  }
}
