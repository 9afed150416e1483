package io.rialto.chaos.prove;

import io.rialto.chaos.audit.AuditEvent;
import io.rialto.chaos.audit.AuditLogException;
import io.rialto.chaos.audit.AuditLogReader;
import io.rialto.chaos.audit.Claim;
import io.rialto.client.sdk.CommandResult;
import io.rialto.workloads.FinishedCommand;
import java.io.InputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Looks for a run's commands in the audit log, by their numbers. */
final class LogSearch {

  private final Map<Long, Integer> found = new HashMap<>();
  private final Set<Long> refused = new HashSet<>();

  /** Reads a part of the audit log, or all of it. */
  void read(InputStream xml) throws AuditLogException {
    new AuditLogReader()
        .read(
            xml,
            event -> {
              if (event instanceof AuditEvent.UserCommand) {
                found.merge(event.number(), 1, Integer::sum);
              } else if (event instanceof AuditEvent.ErrorEvent) {
                refused.add(event.number());
              }
            });
  }

  List<Claim> judge(List<FinishedCommand> commands) {
    long answered = commands.stream().filter(FinishedCommand::isAnswered).count();
    long logged = commands.stream().filter(LogSearch::mustBeLogged).count();
    long lost =
        commands.stream()
            .filter(LogSearch::mustBeLogged)
            .filter(command -> !found.containsKey(command.lineNumber()))
            .count();
    long other =
        commands.stream()
            .filter(LogSearch::mustBeLogged)
            .filter(command -> isDone(command) == refused.contains(command.lineNumber()))
            .count();
    long doubled =
        commands.stream()
            .filter(command -> found.getOrDefault(command.lineNumber(), 0) > 1)
            .count();
    return List.of(
        new Claim(
            answered == commands.size(),
            "every command was answered",
            count(answered) + " of " + count(commands.size())),
        new Claim(
            lost + other == 0,
            "none that was answered is lost",
            lost + other == 0
                ? count(logged) + " are in the audit log with the same result"
                : count(lost) + " are missing, " + count(other) + " have another result"),
        new Claim(
            doubled == 0,
            "none was done twice",
            doubled == 0 ? "each is in the audit log once" : count(doubled) + " are duplicated"));
  }

  /** Why the claims say nothing although they hold; empty if every reply came from the log. */
  static Optional<String> doubt(List<FinishedCommand> commands) {
    if (commands.isEmpty()) {
      return Optional.of("no command was sent");
    }
    List<FinishedCommand> unlogged =
        commands.stream()
            .filter(command -> command.isAnswered() && !mustBeLogged(command))
            .toList();
    return unlogged.stream()
        .findFirst()
        .map(
            first ->
                String.format(
                    Locale.ROOT,
                    "%,d of %,d commands were rejected before they reached the log, the first with %s",
                    unlogged.size(),
                    commands.size(),
                    first.result().reply().getCode()));
  }

  /** A node can reject a command without the log, but it cannot apply one. */
  private static boolean mustBeLogged(FinishedCommand command) {
    return isDone(command) || (command.isAnswered() && command.result().reply().getLogIndex() > 0);
  }

  private static boolean isDone(FinishedCommand command) {
    return command.result().kind() == CommandResult.Kind.DONE;
  }

  private static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
