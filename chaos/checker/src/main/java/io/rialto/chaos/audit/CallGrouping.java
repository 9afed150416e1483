package io.rialto.chaos.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gives a typed call the shape of the 16 commands, whose outcome is known by the next event: its
 * own changes move into the call, and its rejection or its effects follow. Not thread-safe.
 */
final class CallGrouping implements Consumer<AuditEvent> {
  private final Consumer<AuditEvent> visitor;
  private final List<AuditEvent> effects = new ArrayList<>();
  private AuditEvent.UserCommand call;

  CallGrouping(Consumer<AuditEvent> visitor) {
    this.visitor = visitor;
  }

  @Override
  public void accept(AuditEvent event) {
    if (event instanceof AuditEvent.Change change && isOfCall(event)) {
      call.typed().changes().add(change);
    } else if (event instanceof AuditEvent.AccountTransaction && isOfCall(event)) {
      effects.add(event);
    } else {
      flush();
      if (event instanceof AuditEvent.UserCommand command && command.isTyped()) {
        call = command;
      } else {
        visitor.accept(event);
      }
    }
  }

  /** A later fill comes after a quote, and an expiry at a later time. */
  private boolean isOfCall(AuditEvent event) {
    return call != null
        && event.number() == call.number()
        && event.user().equals(call.user())
        && event.timestampMillis() == call.timestampMillis();
  }

  /** Also to be called at the end of the log. */
  void flush() {
    if (call != null) {
      visitor.accept(call);
      effects.forEach(visitor);
      effects.clear();
      call = null;
    }
  }
}
