package io.rialto.chaos.check;

import io.rialto.chaos.audit.Discrepancy.Kind;
import io.rialto.chaos.audit.Findings;
import io.rialto.client.sdk.CommandResult;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Joins the audit log with the history while it is replayed: gives each command its place, compares
 * each reply, and notes what stands twice or was sent by nobody.
 */
final class LogMatch {

  private final Findings findings;
  private final Map<Long, Operation> byNumber;

  private int commands;
  private long strangers;
  private long firstStranger;

  LogMatch(Findings findings, Map<Long, Operation> byNumber) {
    this.findings = findings;
    this.byNumber = byNumber;
  }

  /**
   * Takes a command of the audit log, in its order.
   *
   * @param comparison is given each result that says of it that it stands in the log
   */
  void accept(
      long number,
      long timeMillis,
      boolean refusedBySession,
      BiConsumer<Operation, CommandResult> comparison) {
    commands++;
    Operation operation = byNumber.get(number);
    if (operation == null) {
      if (strangers++ == 0) {
        firstStranger = number;
      }
      return;
    }
    if (refusedBySession) {
      operation.refusals++;
      return;
    }
    if (operation.position > 0) {
      findings.add(
          Kind.DUPLICATED,
          number,
          "command " + number + " appears in the audit log again, at log time " + timeMillis);
      return;
    }
    boolean open = mayBeOf(operation);
    for (Operation each = operation; each != null; each = each.sameNumber) {
      if (!open || !isExcluded(each)) {
        each.position = commands;
        compare(each, comparison);
      }
    }
  }

  /** Whether any of the calls with this number may have led to what stands in the log. */
  private static boolean mayBeOf(Operation operation) {
    for (Operation each = operation; each != null; each = each.sameNumber) {
      if (!isExcluded(each)) {
        return true;
      }
    }
    return false;
  }

  /** A call that surely did not happen: its command was sent again, in another call. */
  private static boolean isExcluded(Operation operation) {
    CommandResult result = operation.result();
    return (result != null && Settled.notInLog(result)) || operation.isCancelled();
  }

  private static void compare(
      Operation operation, BiConsumer<Operation, CommandResult> comparison) {
    operation
        .results()
        .filter(result -> Settled.inLog(result) && !operation.mayBeOfLaterAttempt())
        .forEach(result -> comparison.accept(operation, result));
  }

  int commands() {
    return commands;
  }

  /**
   * Judges what stands in the log and not in the history.
   *
   * @param whole whether the history has all that was sent
   * @return what is open, in words; empty if nothing is
   */
  String strangers(boolean whole) {
    if (strangers == 0) {
      return "";
    }
    String text =
        strangers
            + (strangers == 1 ? " command" : " commands")
            + " in the audit log, the first of number "
            + firstStranger
            + ", that no client sent according to the history";
    if (whole) {
      findings.add(Kind.EVENT, firstStranger, text);
      return "";
    }
    return text + ", which is not whole";
  }
}
