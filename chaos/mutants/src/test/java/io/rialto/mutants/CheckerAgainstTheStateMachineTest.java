package io.rialto.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.audit.AuditLogReader;
import io.rialto.chaos.audit.AuditReplay;
import io.rialto.chaos.audit.Discrepancy.Kind;
import io.rialto.chaos.audit.TypedCalls;
import io.rialto.chaos.check.CheckOutcome;
import io.rialto.chaos.check.CheckText;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.history.Answer;
import io.rialto.chaos.history.HistoryRecord;
import io.rialto.client.sdk.CommandResult;
import io.rialto.proto.calls.EventPage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The history checker passes what the real state machine does, and fails damaged copies of it. */
class CheckerAgainstTheStateMachineTest {
  private static final int SEEDS = Integer.getInteger("checker.seeds", 12);

  /** The small ones leave fills and expiries to later entries. */
  private static final List<Integer> BOUNDS = List.of(AuditReplay.SETTLED_PER_ENTRY_MAX, 1, 3);

  @TempDir Path folder;

  @Test
  void seededLogsWithOrdersTransfersAndTheFeedPass() throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      SeededRun run = new SeededRun(seed, BOUNDS.get(seed % BOUNDS.size()));
      CheckOutcome outcome = run.check(folder, run.records, run.auditLog);
      assertThat(outcome.judgement())
          .as("seed %d: %s", seed, CheckText.text(outcome))
          .isEqualTo(Judgement.PASS);
    }
  }

  @Test
  void seededLogsWithTheRulesOfAGroupPass() throws IOException {
    StringBuilder logs = new StringBuilder();
    for (int seed = 0; seed < SEEDS / 2; seed++) {
      SeededRun run = new SeededRun(seed, BOUNDS.get(seed % BOUNDS.size()), true);
      CheckOutcome outcome = run.check(folder, run.records, run.auditLog);
      assertThat(outcome.judgement())
          .as("seed %d: %s", seed, CheckText.text(outcome))
          .isEqualTo(Judgement.PASS);
      logs.append(run.auditLog);
    }
    assertThat(
            List.of(
                "=SPLIT",
                "=SETTLEMENT",
                "=RESET",
                "=RULES_CHANGED",
                "=SYMBOL_HALTED",
                "=PRICE_BELOW_MINIMUM",
                "=ACCOUNT_RESETTING",
                "=move",
                "cancelRequested=",
                "priceTime=",
                "at the next price",
                "is still running"))
        .allMatch(text -> logs.indexOf(text) >= 0);
  }

  @Test
  void wrongStartingCashActionsHaltsAndPriceTimesFail() throws IOException {
    SeededRun run = groupSample();
    requireFound(run, Kind.CONSERVATION, "(<systemEvent>.*>ADD<.*<funds>)", "$19");
    requireFound(run, Kind.CONSERVATION, "(?m)^.*<systemEvent>.*>ADD<.*\n.*\n", "$0$0");
    requireFound(run, Kind.CONSERVATION, "(type=split .*sharesChange=-?)", "$19");
    requireFound(run, Kind.CONSERVATION, "(?m)^.*type=split .*\n", "$0$0");
    for (String type : List.of("split", "settlement", "reset")) {
      requireFound(run, Kind.CONSERVATION, "(?m)^.*type=" + type + " .*\n", "");
    }
    requireFound(run, Kind.EVENT, "(type=settlement price.*\n.*<funds>)", "$19");
    requireFound(run, Kind.EVENT, "(?m)^.*halt=.*reason=move.*\n", "");
    requireFound(run, Kind.EVENT, "priceTime=1", "priceTime=");
  }

  /** That is all that {@code prove} needs of the checker. */
  @Test
  void aPartOfAGroupsLogCanBeRead() throws IOException {
    List<String> lines =
        groupSample()
            .auditLog
            .lines()
            .filter(line -> line.contains(">ann<") || line.contains("halt="))
            .toList();
    byte[] part = ("<log>" + String.join("", lines) + "</log>").getBytes(StandardCharsets.UTF_8);
    assertThat(new AuditLogReader().read(new ByteArrayInputStream(part), event -> {}))
        .isPositive()
        .isEqualTo(lines.size());
  }

  @Test
  void aDumpWithEveryEndOfAnOrderIsValidByTheSchema() throws Exception {
    String xml = sample().auditLog;
    assertThat(xml)
        .contains(
            "=filled",
            "=canceled",
            "=expired",
            "=PRICE_BEYOND_RESERVE",
            "=withdrawal",
            "SEQUENCE_REUSED");
    validate(xml);
    validate(groupSample().auditLog);
  }

  private static void validate(String xml) throws Exception {
    SchemaFactory.newDefaultInstance()
        .newSchema(Path.of("../../docs/reference/audit-log.xsd").toFile())
        .newValidator()
        .validate(new StreamSource(new StringReader(xml)));
  }

  @Test
  void damagedDumpsFail() throws IOException {
    SeededRun run = sample();
    requireFound(run, Kind.DUPLICATED, "(?m)^(.*status=filled.*\n)(?s)(.*)</log>", "$1$2$1</log>");
    requireFound(run, Kind.EVENT, " fill=", " fill=1");
    requireFound(run, Kind.EVENT, "(status=open.*\n).*>remove<.*\n", "$1");
    requireFound(run, Kind.EXPIRY, "(?m)^.*status=expired.*\n", "");
    requireFound(run, Kind.LOST, "(?m)^.*MakeTransferRequest.*\n.*status=completed.*\n.*\n", "");
  }

  @Test
  void aRepeatThatShowsNothingOfTheFirstCallFails() throws IOException {
    requireFound(
        sample(),
        Kind.LOST,
        answer ->
            answer instanceof Answer.OfCommand command && command.result().reply().getDuplicate()
                ? new Answer.OfCommand(
                    new CommandResult(
                        command.result().kind(),
                        command.result().reply().toBuilder().clearBody().build(),
                        0,
                        0,
                        1))
                : answer);
  }

  @Test
  void aFeedThatSkipsRepeatsReordersOrAltersEventsFails() throws IOException {
    SeededRun run = sample();
    List<UnaryOperator<EventPage.Builder>> damages =
        List.of(
            page -> page.removeEvents(0),
            page -> page.removeEvents(page.getEventsCount() - 1),
            page -> page.addEvents(0, page.getEvents(0)),
            page -> page.addEvents(page.getEvents(0)).removeEvents(0),
            page -> page.setEvents(0, page.getEvents(0).toBuilder().setSharesChange(99)));
    for (UnaryOperator<EventPage.Builder> damage : damages) {
      requireFound(run, Kind.FEED, answer -> damaged(answer, damage));
    }
  }

  private static Answer damaged(Answer answer, UnaryOperator<EventPage.Builder> damage) {
    if (!(answer instanceof Answer.OfQuery query)) {
      return answer;
    }
    EventPage page = TypedCalls.parse(EventPage.parser(), query.reply().getBody());
    return page.getEventsCount() < 2
        ? answer
        : new Answer.OfQuery(
            query.reply().toBuilder()
                .setBody(damage.apply(page.toBuilder()).build().toByteString())
                .build());
  }

  private static SeededRun groupSample() {
    return new SeededRun(0, AuditReplay.SETTLED_PER_ENTRY_MAX, true);
  }

  private static SeededRun sample() {
    return new SeededRun(0, AuditReplay.SETTLED_PER_ENTRY_MAX);
  }

  private void requireFound(SeededRun run, Kind kind, String pattern, String replacement)
      throws IOException {
    requireFound(
        kind, run.check(folder, run.records, run.auditLog.replaceFirst(pattern, replacement)));
  }

  /** Damages only the first answer that the damage changes. */
  private void requireFound(SeededRun run, Kind kind, UnaryOperator<Answer> damage)
      throws IOException {
    List<HistoryRecord> records = new ArrayList<>(run.records);
    for (int i = 0; i < records.size(); i++) {
      if (records.get(i) instanceof HistoryRecord.Returned line
          && !damage.apply(line.answer()).equals(line.answer())) {
        records.set(
            i,
            new HistoryRecord.Returned(
                line.nanos(), line.operation(), line.handedNanos(), damage.apply(line.answer())));
        break;
      }
    }
    requireFound(kind, run.check(folder, records, run.auditLog));
  }

  private static void requireFound(Kind kind, CheckOutcome outcome) {
    assertThat(outcome.findings().count(kind))
        .as("%s in: %s", kind, CheckText.text(outcome))
        .isPositive();
  }
}
