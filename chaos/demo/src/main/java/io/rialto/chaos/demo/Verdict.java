package io.rialto.chaos.demo;

import io.rialto.admin.cluster.HashComparison;
import io.rialto.chaos.audit.Claim;
import io.rialto.chaos.audit.Discrepancy;
import io.rialto.chaos.audit.Discrepancy.Kind;
import io.rialto.chaos.audit.Findings;
import io.rialto.chaos.audit.MoneyTotals;
import io.rialto.workloads.ReplayReport;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What must hold after a run, point by point.
 *
 * @param points in the order in which they are shown
 * @param discrepancies the first of each kind
 */
public record Verdict(List<Claim> points, List<Discrepancy> discrepancies) {

  private static final int HASH_DIGITS_SHOWN = 16;

  /** Whether all holds, and nothing at all was found to be wrong. */
  public boolean holds() {
    return discrepancies.isEmpty() && points.stream().allMatch(Claim::holds);
  }

  static Verdict on(DemoOutcome outcome) {
    Findings findings = outcome.findings();
    List<Claim> points = new ArrayList<>();
    points.add(answered(outcome.replay(), findings));
    points.add(
        Claim.of(
            findings,
            "no acknowledged command is lost",
            count(outcome.replay().answered()) + " acknowledged, all found in the audit log",
            Kind.LOST));
    points.add(
        Claim.of(
            findings,
            "no command was done twice",
            "each appears once among " + count(outcome.examination().events()) + " audit events",
            Kind.DUPLICATED));
    points.add(
        Claim.of(
            findings,
            "each reply follows from the audit log",
            "results, messages, amounts, log times, and each user's command order",
            Kind.REPLY,
            Kind.ORDER));
    points.add(
        Claim.of(
            findings,
            "the audit log follows the rules",
            "checked by an independent replay with "
                + count(outcome.examination().quotes())
                + " quotes",
            Kind.RULE,
            Kind.EVENT,
            Kind.EXPIRY,
            Kind.TRIGGER,
            Kind.QUOTE,
            Kind.UNREADABLE));
    points.add(
        Claim.of(
            findings,
            "every balance follows from the audit log",
            count(outcome.examination().users())
                + " users: cash, holdings, orders and triggers at log index "
                + count(outcome.logIndex()),
            Kind.BALANCE));
    points.add(moneyConserved(outcome));
    points.add(replicas(outcome.replicas(), outcome.plan().nodes()));
    points.add(killed(outcome));
    return new Verdict(List.copyOf(points), findings.kept());
  }

  private static Claim answered(ReplayReport replay, Findings findings) {
    boolean holds = replay.answered() == replay.wellFormed() && findings.none(Kind.UNANSWERED);
    return new Claim(
        holds,
        "every command was answered once",
        count(replay.answered())
            + " of "
            + count(replay.wellFormed())
            + ": "
            + count(replay.done())
            + " done, "
            + count(replay.rejected())
            + " rejected by a rule");
  }

  static boolean moneyIsConserved(DemoOutcome outcome) {
    return outcome.examination().money().conserved()
        && outcome.findings().none(Kind.CONSERVATION, Kind.BALANCE);
  }

  private static Claim moneyConserved(DemoOutcome outcome) {
    MoneyTotals money = outcome.examination().money();
    return new Claim(
        moneyIsConserved(outcome),
        "money is conserved",
        "cash "
            + text(money.cash())
            + " + reserved "
            + text(money.reserved())
            + " + paid "
            + text(money.paid())
            + " = added "
            + text(money.added())
            + " + proceeds "
            + text(money.proceeds()));
  }

  static boolean replicasAgree(HashComparison replicas, int nodes) {
    return replicas.agrees() && replicas.hashes().size() == nodes;
  }

  private static Claim replicas(HashComparison replicas, int nodes) {
    if (replicasAgree(replicas, nodes)) {
      String hash = replicas.hex(replicas.hashes().keySet().iterator().next());
      return new Claim(
          true,
          "all " + nodes + " replicas hold the same",
          "hash "
              + hash.substring(0, HASH_DIGITS_SHOWN)
              + " at log index "
              + count(replicas.logIndex()));
    }
    StringBuilder detail = new StringBuilder("at log index " + count(replicas.logIndex()) + ":");
    replicas.hashes().keySet().stream()
        .sorted()
        .forEach(node -> detail.append(' ').append(node).append(' ').append(replicas.hex(node)));
    return new Claim(false, "all " + nodes + " replicas hold the same", detail.toString());
  }

  private static Claim killed(DemoOutcome outcome) {
    long kills = outcome.killsDuringTheRun();
    int wanted = outcome.plan().kills();
    String claim =
        "the leader was killed " + (wanted == 1 ? "once" : wanted + " times") + " with -9";
    if (kills < wanted) {
      return new Claim(false, claim, "only " + kills + ": the workload ended too soon");
    }
    return new Claim(
        true,
        claim,
        "the longest pause between replies was " + count(outcome.unavailableMillis()) + " ms");
  }

  private static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  private static String text(BigInteger cents) {
    return String.format(Locale.ROOT, "%,.2f", new BigDecimal(cents, 2));
  }
}
