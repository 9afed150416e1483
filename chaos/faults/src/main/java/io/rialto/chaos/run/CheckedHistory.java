package io.rialto.chaos.run;

import io.rialto.chaos.audit.Claim;
import io.rialto.chaos.audit.Discrepancy;
import io.rialto.chaos.audit.Discrepancy.Kind;
import io.rialto.chaos.check.CheckOutcome;
import io.rialto.chaos.check.Coverage;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.report.RunReport.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What the checker says of a run's history, in the words of a report. */
record CheckedHistory(CheckOutcome outcome, boolean isOfTrading) {

  Judgement judgement() {
    return outcome.judgement();
  }

  long operations() {
    return outcome.figures().operations();
  }

  long lost() {
    return outcome.lost();
  }

  long duplicated() {
    return outcome.duplicated();
  }

  Coverage coverage() {
    return outcome.coverage();
  }

  long violationCount() {
    return outcome.violationCount();
  }

  /** What must hold by the history, point by point. */
  List<Claim> claims() {
    CheckOutcome.Figures figures = outcome.figures();
    List<Claim> claims = new ArrayList<>();
    claims.add(
        claim(
            "no acknowledged command is lost",
            count(figures.acknowledged()) + " acknowledged, all found in the audit log",
            Kind.LOST));
    claims.add(
        claim(
            "no command was done twice",
            "each appears once among " + count(figures.auditEvents()) + " audit events",
            Kind.DUPLICATED));
    claims.add(
        claim(
            "each reply follows from the log",
            "results, amounts and order match a replay; " + count(figures.resolved()) + " resolved",
            Kind.REPLY,
            Kind.ORDER,
            Kind.RESOLVE,
            Kind.UNANSWERED,
            Kind.SESSION));
    claims.add(
        claim(
            "each read was true when it had to be",
            count(figures.reads())
                + (isOfTrading ? " accounts read" : " queries")
                + ", each compared with the replay",
            Kind.READ,
            Kind.REAL_TIME));
    long waits = coverage().methods().stream().mapToLong(method -> method.waits().held()).sum();
    if (waits > 0) {
      claims.add(claim("no waiting query missed a wake-up", count(waits) + " waits", Kind.WAKE_UP));
    }
    claims.add(
        claim(
            "the log follows the rules",
            isOfTrading
                ? "orders, expiries and triggers, with " + count(figures.quotes()) + " quotes"
                : "checked against the state machine's own model",
            Kind.RULE,
            Kind.EVENT,
            Kind.EXPIRY,
            Kind.TRIGGER,
            Kind.QUOTE,
            Kind.UNREADABLE));
    if (isOfTrading) {
      claims.add(
          claim(
              "money and shares are conserved",
              "balances of " + count(figures.users()) + " users",
              Kind.BALANCE,
              Kind.CONSERVATION));
      claims.add(
          claim(
              "the feed gave each event once, in order",
              "each page compared with the replay",
              Kind.FEED));
    }
    claims.add(
        claim(
            "each term had one leader, and none diverged",
            count(figures.auditLogs()) + " audit logs compared",
            Kind.DIVERGED,
            Kind.LEADERS));
    claims.add(lookedAt());
    return claims;
  }

  private Claim claim(String words, String detail, Kind first, Kind... others) {
    return Claim.of(outcome.findings(), words, detail, first, others);
  }

  private Claim lookedAt() {
    return new Claim(
        outcome.doubts().isEmpty(),
        "all of it could be looked at",
        outcome.doubts().isEmpty()
            ? count(operations()) + " operations"
            : String.join("; ", outcome.doubts()));
  }

  List<Violation> violations() {
    return outcome.violations().stream().map(CheckedHistory::violation).toList();
  }

  private static Violation violation(Discrepancy found) {
    return new Violation(found.kind().name(), found.text(), found.operations());
  }

  private static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
