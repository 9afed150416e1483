package io.rialto.node.ingress.auth;

import io.rialto.node.access.Token;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.proto.log.LogInUsed;
import io.rialto.proto.log.LogInsRefused;
import io.rialto.proto.log.LoggedOperation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Puts what the leader notices about log-ins into the log, where administrators can read it. A note
 * that is lost with a leader does no harm. Thread-safe.
 */
public final class LoginActivityRecorder {

  /** Log-ins refused within so long make one line in the list of such events. */
  private static final int LOG_INS_REFUSED_MILLIS = 1_000;

  /**
   * Uses of log-ins on their way into the log, and names in one such second; others are not told
   * apart.
   */
  private static final int ACCESS_NOTES_MAX = 256;

  private final Sequencer sequencer;

  // Both guarded by this.
  private final Set<String> used = new HashSet<>();
  private Map<String, Long> refused = new HashMap<>();

  public LoginActivityRecorder(Sequencer sequencer) {
    this.sequencer = sequencer;
  }

  /** The token of a log-in was shown, for the first time in a while. */
  void used(Token token) {
    String secret = token.secretHash();
    synchronized (this) {
      if (!sequencer.leading() || used.size() >= ACCESS_NOTES_MAX || !used.add(secret)) {
        return;
      }
    }
    LogInUsed note = LogInUsed.newBuilder().setUser(token.user()).setSecret(secret).build();
    submit(operation -> operation.setLogInUsed(note), () -> forget(secret));
  }

  private synchronized void forget(String secret) {
    used.remove(secret);
  }

  /**
   * A password was wrong. Several in a second make one note.
   *
   * @param user empty for a name that no user has
   */
  public synchronized void refused(String user) {
    if (refused.isEmpty()) {
      CompletableFuture.delayedExecutor(LOG_INS_REFUSED_MILLIS, TimeUnit.MILLISECONDS)
          .execute(this::noteRefused);
    }
    boolean hasRoom = refused.size() < ACCESS_NOTES_MAX || refused.containsKey(user);
    refused.merge(hasRoom ? user : "", 1L, Long::sum);
  }

  private void noteRefused() {
    Map<String, Long> counted;
    synchronized (this) {
      counted = refused;
      refused = new HashMap<>();
    }
    counted.forEach(
        (user, count) -> {
          LogInsRefused note = LogInsRefused.newBuilder().setUser(user).setCount(count).build();
          submit(operation -> operation.setLogInsRefused(note), () -> {});
        });
  }

  private void submit(Consumer<LoggedOperation.Builder> note, Runnable whenDone) {
    ReplyTo replyTo =
        new ReplyTo() {
          @Override
          public void settled(Result result) {
            whenDone.run();
          }

          @Override
          public void refused(Refusal refusal) {
            whenDone.run();
          }
        };
    sequencer.accept(List.of(Operations.order(Caller.NOBODY, note, replyTo)));
  }
}
