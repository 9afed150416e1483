package io.rialto.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.rialto.chaos.audit.TypedCalls;
import io.rialto.chaos.check.CheckOutcome;
import io.rialto.chaos.check.CheckText;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.history.Answer;
import io.rialto.chaos.history.Call;
import io.rialto.chaos.history.HistoryRecord;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.GetClosingRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.RankedAccount;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.trading.QueryReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checker passes the real state machine's contests, and finds each fault that is planted. */
class CheckerOfClosingsTest {
  private static final int SEEDS = Integer.getInteger("checker.seeds", 8);
  private static final List<Integer> BOUNDS = List.of(1_000, 1_000, 1, 3, 1_000);
  private static final String UNCHOSEN = "a price that its rule cannot have chosen";
  private static final String CHANGED = "a stored closing has changed";

  /** Contests without halts or actions. */
  private static final SeededRun SAMPLE = new SeededRun(0, 1_000, false, 1);

  /** The same in storage format 9. */
  private static final SeededRun CORRECTED = new SeededRun(0, 1_000, false, 1, 2);

  @TempDir Path folder;
  private SeededRun sample = SAMPLE;

  @Test
  void seededContestsPassAlsoAcrossAnUpgrade() throws IOException {
    StringBuilder logs = new StringBuilder();
    for (int seed = 0; seed < SEEDS; seed++) {
      SeededRun run =
          new SeededRun(
              seed,
              BOUNDS.get(seed % BOUNDS.size()),
              seed % 7 != 0,
              seed % 2 == 0 ? 1 : 60,
              List.of(Integer.MAX_VALUE, 61, 150).get(seed % 3));
      CheckOutcome outcome = run.check(folder, run.records, run.auditLog);
      assertThat(outcome.judgement())
          .as("seed %d: %s", seed, CheckText.text(outcome))
          .isEqualTo(Judgement.PASS);
      logs.append(run.auditLog);
    }
    assertThat(
            List.of(
                "cluster @schedule",
                "cluster root",
                "=CONTEST_NOT_OPEN",
                "=expired.*next-price.*=CONTEST_CLOSED",
                "=rejected.*=CONTEST_CLOSED",
                "cancelRequested=",
                "priceTime="))
        .allMatch(text -> Pattern.compile(text).matcher(logs).find());
  }

  @Test
  void wrongValuesRanksAndAccountsFail() throws IOException {
    assertThat(withWinner(first -> first.getPortfolioBuilder().setValueCents(1)))
        .contains("where the audit log has");
    assertThat(withWinner(first -> first.getPortfolioBuilder().setReturnPpm(-7)))
        .contains("where the audit log has");
    assertThat(withWinner(first -> first.setRank(2))).contains("is 2, not 1");
    assertThat(withWinner(first -> first.getPortfolioBuilder().setUser("late")))
        .contains("not opened in time");
    assertThat(withHeader(header -> header.setAccounts(1)))
        .contains("it lacks an account", CHANGED);
  }

  @Test
  void aClosingAtTheWrongTimeFails() throws IOException {
    assertThat(withHeader(header -> header.setValuedMillis(header.getWaitsUntilMillis())))
        .contains("did not wait out");
    assertThat(withHeader(header -> header.setTimeMillis(header.getTimeMillis() - 1)))
        .contains("final, but not at the close");
  }

  @Test
  void pricesThatTheRuleDidNotChooseFail() throws IOException {
    assertThat(withPrices(price -> price.setPriceCents(price.getPriceCents() + 1)))
        .contains(UNCHOSEN, "where the audit log has");
    for (String status : List.of("decided", "latest", "waiting")) {
      assertThat(withPrices(price -> price.setStatus(status))).as(status).contains(UNCHOSEN);
    }
    assertThat(withPrices(price -> price.setSymbol(price.getSymbol() + "X")))
        .contains("it lacks a stock");
    assertThat(withLog("cluster @schedule", "ann")).contains(UNCHOSEN);
  }

  @Test
  void readsThatDifferFail() throws IOException {
    AtomicInteger reads = new AtomicInteger();
    assertThat(withPrices(price -> price.setProblem("P" + reads.incrementAndGet())))
        .contains(CHANGED);
    assertThat(withWinner(first -> first.setRank(reads.incrementAndGet()))).contains(CHANGED);
    assertThat(withHeader(header -> header.setPriceSource("S" + reads.incrementAndGet())))
        .contains(CHANGED);
    assertThat(withHeader(header -> header.setNumber(reads.incrementAndGet())))
        .contains(CHANGED + " from final closing");
    // Only the history of values contradicts this.
    assertThat(withWinner(first -> first.getPortfolioBuilder().setPriceTimeMillis(1)))
        .contains(CHANGED);
  }

  @Test
  void tradesOutsideTheContestAndOrdersThatOutliveItFail() throws IOException {
    assertThat(withLog("(?m)^.*the contest is closed.*\n", ""))
        .contains("was done, but breaks RULE_FAILED", "by the rules it is CONTEST_CLOSED");
    assertThat(withLog("(?m)^.*has not opened yet.*\n", ""))
        .contains("by the rules it is CONTEST_NOT_OPEN");
    assertThat(withLog("(?m)^.*status=expired.*CONTEST_CLOSED.*\n", ""))
        .contains("outlived the close");
  }

  @Test
  void anOutdatedPriceThatCountsFails() throws IOException {
    assertThat(withLog("(@schedule.*<quoteServerTime>)17", "$116"))
        .contains("although it is outdated");
  }

  @Test
  void correctedRankingsPassAlsoIfTheirFirstVersionWasNeverRead() throws IOException {
    sample = CORRECTED;
    assertThat(withHeader(header -> {})).contains("PASS");
    assertThat(
            withPages(
                page -> {
                  if (page.getClosing().getCorrections() == 0) {
                    page.clear();
                  }
                },
                ranking -> {
                  if (ranking.getClosing().getCorrections() == 0) {
                    ranking.clearAccounts().setNext("unread");
                  }
                }))
        .contains("PASS");
  }

  @Test
  void aLostCorrectionFails() throws IOException {
    sample = CORRECTED;
    Map<Long, ClosingPage> pages = new HashMap<>();
    Map<Long, RankingPage> rankings = new HashMap<>();
    assertThat(
            withPages(
                page -> {
                  ClosingPage first = firstStored(pages, page.getClosing(), page.build());
                  page.clear().mergeFrom(first);
                },
                ranking -> {
                  RankingPage first = firstStored(rankings, ranking.getClosing(), ranking.build());
                  ranking.clear().mergeFrom(first);
                }))
        .contains("lacks the decided price", "wrongly ranks", "counts 0 corrections");
  }

  @Test
  void aHalfAppliedCorrectionFails() throws IOException {
    sample = CORRECTED;
    Map<Long, ClosingPrice> prices = new HashMap<>();
    assertThat(
            withPages(
                page -> {
                  if (page.getPricesCount() > 1) {
                    page.setPrices(1, firstStored(prices, page.getClosing(), page.getPrices(1)));
                  }
                },
                ranking -> {}))
        .contains("lacks the decided price");
    Map<Long, List<RankedAccount>> accounts = new HashMap<>();
    assertThat(
            withPages(
                page -> {},
                ranking -> {
                  List<RankedAccount> first =
                      firstStored(
                          accounts, ranking.getClosing(), ranking.build().getAccountsList());
                  ranking.clearAccounts().addAllAccounts(first);
                }))
        .contains("where the audit log has", "wrongly ranks");
  }

  @Test
  void aCorrectionThatUsesALaterDepositFails() throws IOException {
    sample = CORRECTED;
    assertThat(
            withPages(
                page -> {},
                ranking -> {
                  if (ranking.getClosing().getCorrections() > 0) {
                    Portfolio.Builder live = ranking.getAccountsBuilder(0).getPortfolioBuilder();
                    live.setCashCents(live.getCashCents() + 1)
                        .setValueCents(live.getValueCents() + 1)
                        .setGrossDepositsCents(live.getGrossDepositsCents() + 1)
                        .setNetDepositsCents(live.getNetDepositsCents() + 1);
                  }
                }))
        .contains("where the audit log has");
  }

  @Test
  void aCorrectionThatIsMisdatedOrNotAuditedFails() throws IOException {
    sample = CORRECTED;
    assertThat(withHeader(header -> header.setCorrectedMillis(7)))
        .contains("was not last corrected at 7");
    assertThat(withLog("(?m)^.*CorrectRanking.*\n", ""))
        .contains("a new price that nobody decided");
  }

  @Test
  void finalPricesOfLookupsOrOfTheOlderRuleFailInFormatNine() throws IOException {
    sample = CORRECTED;
    assertThat(withLog("cluster @schedule", "ann")).contains(UNCHOSEN);
    assertThat(withHeader(Closing.Builder::clearRoundMillis)).contains(UNCHOSEN);
  }

  /** What the closing showed when it was first read as stored. */
  private static <T> T firstStored(Map<Long, T> firsts, Closing closing, T shown) {
    return closing.getStatus().equals("stored")
        ? firsts.computeIfAbsent(closing.getNumber(), any -> shown)
        : shown;
  }

  private String withLog(String pattern, String replacement) throws IOException {
    return CheckText.text(
        sample.check(folder, sample.records, sample.auditLog.replaceAll(pattern, replacement)));
  }

  private String withWinner(Consumer<RankedAccount.Builder> damage) throws IOException {
    return withPages(
        page -> {}, ranking -> ranking.getAccountsBuilderList().stream().limit(1).forEach(damage));
  }

  private String withPrices(Consumer<ClosingPrice.Builder> damage) throws IOException {
    return withPages(page -> page.getPricesBuilderList().forEach(damage), ranking -> {});
  }

  private String withHeader(Consumer<Closing.Builder> damage) throws IOException {
    return withPages(
        page -> damage.accept(page.getClosingBuilder()),
        ranking -> damage.accept(ranking.getClosingBuilder()));
  }

  /** What the checker says if every read of a closing is damaged. */
  private String withPages(
      Consumer<ClosingPage.Builder> ofPrices, Consumer<RankingPage.Builder> ofRanking)
      throws IOException {
    List<HistoryRecord> records = new ArrayList<>(sample.records);
    for (int i = 1; i < records.size(); i++) {
      if (records.get(i - 1) instanceof HistoryRecord.Invoked invoked
          && invoked.call() instanceof Call.Query query
          && records.get(i) instanceof HistoryRecord.Returned line
          && line.answer() instanceof Answer.OfQuery answer) {
        QueryReply.Builder reply = answer.reply().toBuilder();
        if (TypedCalls.is(query.request(), GetClosingRequest.getDefaultInstance())) {
          damage(reply, ClosingPage.newBuilder(), ofPrices);
        } else if (TypedCalls.is(query.request(), GetRankingRequest.getDefaultInstance())) {
          damage(reply, RankingPage.newBuilder(), ofRanking);
        }
        records.set(
            i,
            new HistoryRecord.Returned(
                line.nanos(),
                line.operation(),
                line.handedNanos(),
                new Answer.OfQuery(reply.build())));
      }
    }
    return CheckText.text(sample.check(folder, records, sample.auditLog));
  }

  private static <B extends Message.Builder> void damage(
      QueryReply.Builder reply, B page, Consumer<B> damage) throws IOException {
    page.mergeFrom(reply.getBody());
    damage.accept(page);
    reply.setBody(page.build().toByteString());
  }
}
