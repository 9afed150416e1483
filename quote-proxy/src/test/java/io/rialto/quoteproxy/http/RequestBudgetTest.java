package io.rialto.quoteproxy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.quotes.QuotePurpose;
import io.rialto.quoteproxy.legacy.FetchTerms;
import io.rialto.quoteproxy.legacy.SourceException;
import io.rialto.quoteproxy.proxy.ManualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestBudgetTest {
  private static final long MIDNIGHT = 20_000 * RequestBudget.DAY_MILLIS;
  private static final long HOUR = 3_600_000;

  @TempDir Path directory;
  private final ManualTime time = new ManualTime(MIDNIGHT);
  private final List<Runnable> writes = new ArrayList<>();

  private RequestBudget budget(int perMinute, int perDay) {
    writes.clear();
    return new RequestBudget(directory, "source", perMinute, perDay, time, writes::add);
  }

  private void write() {
    writes.forEach(Runnable::run);
    writes.clear();
  }

  private static long waitMillis(RequestBudget budget, boolean isBackground) {
    return waitMillis(
        budget,
        isBackground ? BudgetClaim.BACKGROUND : BudgetClaim.COMMAND,
        terms(BudgetClaim.COMMAND, 0));
  }

  private static FetchTerms terms(BudgetClaim claim, int ordersPerMinute) {
    return new FetchTerms(
        QuotePurpose.QUOTE_PURPOSE_UNSPECIFIED,
        claim.name().startsWith("NEXT_PRICE"),
        ordersPerMinute,
        false,
        0);
  }

  private static long waitMillis(RequestBudget budget, BudgetClaim claim, FetchTerms terms) {
    try {
      budget.spend(claim, terms);
      return 0;
    } catch (SourceException refused) {
      return refused.lastsMillis();
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "4, 1", "8, 1", "60, 12"})
  void listsLeaveTheScheduleItsWholeMinute(int perMinute, int listsMax) {
    RequestBudget budget = budget(perMinute, 0);
    int lists = 0;
    while (waitMillis(budget, BudgetClaim.LISTINGS, FetchTerms.DEFAULT) == 0) {
      lists++;
    }

    assertThat(lists).isEqualTo(listsMax);
    for (int i = 0; i < Math.max(1, perMinute * 3 / 4); i++) {
      assertThat(waitMillis(budget, BudgetClaim.SCHEDULE, FetchTerms.DEFAULT)).isZero();
    }
  }

  @Test
  void listsUseOnlyHalfOfTheDaysLookupsAndWaitForAPause() {
    RequestBudget budget = budget(0, 16);
    budget.pause(HOUR);
    assertThat(waitMillis(budget, BudgetClaim.LISTINGS, FetchTerms.DEFAULT)).isEqualTo(HOUR);
    time.pass(HOUR);

    assertThat(waitMillis(budget, BudgetClaim.LISTINGS, FetchTerms.DEFAULT)).isZero();
    assertThat(waitMillis(budget, BudgetClaim.LISTINGS, FetchTerms.DEFAULT)).isZero();
    assertThat(waitMillis(budget, BudgetClaim.LISTINGS, FetchTerms.DEFAULT)).isEqualTo(23 * HOUR);
  }

  @Test
  void aKillBeforeAnyFsyncForgetsNoRequest() {
    assertThat(useUp(budget(3, 0), BudgetClaim.COMMAND, 0)).isEqualTo(3);

    assertThat(useUp(budget(5, 0), BudgetClaim.COMMAND, 0)).isEqualTo(2);
  }

  @Test
  void requestsShareAnFsyncWhichOutlastsAFileThatAPowerCutEmptied() throws IOException {
    RequestBudget budget = budget(3, 0);
    write();
    assertThat(useUp(budget, BudgetClaim.COMMAND, 0)).isEqualTo(3);
    assertThat(writes).hasSize(1);
    write();
    Files.writeString(directory.resolve(RequestBudget.FILE), "");

    assertThat(useUp(budget(5, 0), BudgetClaim.COMMAND, 0)).isEqualTo(2);
  }

  @Test
  void deletingTheFileResetsTheCounts() throws IOException {
    assertThat(useUp(budget(3, 0), BudgetClaim.COMMAND, 0)).isEqualTo(3);
    write();
    Files.delete(directory.resolve(RequestBudget.FILE));

    assertThat(useUp(budget(3, 0), BudgetClaim.COMMAND, 0)).isEqualTo(3);
  }

  @Test
  void noSixtySecondsHaveMoreThanTheBudgetWhateverRestarts() {
    Random random = new Random(1);
    RequestBudget budget = budget(8, 0);
    List<Long> sent = new ArrayList<>();
    for (int step = 0; step < 1_000; step++) {
      time.pass(random.nextInt(5_000));
      budget = random.nextInt(10) == 0 ? budget(8, 0) : budget;
      if (waitMillis(budget, random.nextBoolean()) == 0) {
        sent.add(time.millis());
      }
    }
    assertThat(sent).hasSizeGreaterThan(250);
    for (int i = 8; i < sent.size(); i++) {
      assertThat(sent.get(i) - sent.get(i - 8)).isGreaterThan(60_000);
    }
  }

  @Test
  void anArmedSymbolIsRefreshedAllDayAndLeavesAQuarterToCommandsAndValuations() {
    RequestBudget budget = budget(8, 800);
    int[] byHour = new int[24];
    for (int minute = 0; minute < 23 * 60; minute++) {
      byHour[minute / 60] += waitMillis(budget, true) == 0 ? 1 : 0;
      time.pass(60_000);
    }
    assertThat(Arrays.copyOfRange(byHour, 2, 23)).containsOnly(25);

    budget = budget(0, 800);
    int commands = 0;
    while (waitMillis(budget, false) == 0) {
      commands++;
    }
    assertThat(commands).isEqualTo(150);
    assertThat(useUp(budget, BudgetClaim.VALUATION, 0)).isEqualTo(50);
    assertThat(waitMillis(budget, false)).isEqualTo(HOUR);
    time.pass(HOUR);
    assertThat(waitMillis(budget, false)).isZero();
  }

  @Test
  void aClockThatIsSetBackNeitherRenewsNorFreezesABudget() {
    RequestBudget budget = budget(1, 2);
    assertThat(waitMillis(budget, false)).isZero();
    time.pass(-HOUR);
    assertThat(waitMillis(budget, false)).isEqualTo(61_000);
    time.pass(61_000);
    assertThat(waitMillis(budget, false)).isZero();
    time.pass(61_000);
    assertThat(waitMillis(budget, false)).isPositive();
  }

  private static int useUp(RequestBudget budget, BudgetClaim claim, int ordersPerMinute) {
    return useUp(budget, claim, terms(claim, ordersPerMinute));
  }

  private static int useUp(RequestBudget budget, BudgetClaim claim, FetchTerms terms) {
    int sent = 0;
    while (waitMillis(budget, claim, terms) == 0) {
      sent++;
    }
    return sent;
  }

  @Test
  void underNextPriceCommandsBorrowOnlyWhatOrdersDoNotNeedOfTheMinute() {
    RequestBudget budget = budget(60, 0);
    assertThat(useUp(budget, BudgetClaim.NEXT_PRICE_VALUATION, 15)).isEqualTo(20);
    assertThat(useUp(budget, BudgetClaim.NEXT_PRICE_COMMAND, 15)).isEqualTo(10);
    assertThat(useUp(budget, BudgetClaim.SCHEDULE, 15)).isEqualTo(30);
    time.pass(61_000);
    assertThat(useUp(budget, BudgetClaim.SCHEDULE, 500)).isEqualTo(45);
    assertThat(useUp(budget, BudgetClaim.NEXT_PRICE_COMMAND, 500)).isEqualTo(10);
    assertThat(useUp(budget, BudgetClaim.NEXT_PRICE_VALUATION, 500)).isEqualTo(5);
  }

  @Test
  void theScheduleKeepsItsPartOfTheDayAcrossRestarts() {
    time.pass(23 * HOUR);
    assertThat(useUp(budget(0, 80), BudgetClaim.NEXT_PRICE_VALUATION, 0)).isEqualTo(10);
    assertThat(useUp(budget(0, 80), BudgetClaim.NEXT_PRICE_VALUATION, 0)).isZero();
    assertThat(useUp(budget(0, 80), BudgetClaim.NEXT_PRICE_COMMAND, 0)).isEqualTo(10);
    assertThat(useUp(budget(0, 80), BudgetClaim.SCHEDULE, 1)).isEqualTo(60);
  }

  @Test
  void valuationsTakeNothingFromTriggers() {
    time.pass(23 * HOUR);
    RequestBudget budget = budget(8, 80);
    assertThat(directory.resolve(RequestBudget.FILE)).content().doesNotContain("valuations");
    assertThat(useUp(budget, BudgetClaim.VALUATION, 6)).isOne();
    assertThat(useUp(budget, BudgetClaim.BACKGROUND, 6)).isEqualTo(6);
    assertThat(useUp(budget(0, 80), BudgetClaim.VALUATION, 4)).isEqualTo(9);
    assertThat(useUp(budget(0, 80), BudgetClaim.BACKGROUND, 4)).isEqualTo(54);
  }

  @ParameterizedTest
  @CsvSource({"COMMAND, VALUATION, 60, 5", "NEXT_PRICE_COMMAND, NEXT_PRICE_VALUATION, 45, 15"})
  void lookupsBorrowTheValuationsPartOfTheMinuteOnlyUntilOneIsRefused(
      BudgetClaim lookup, BudgetClaim valuation, int room, int own) {
    RequestBudget budget = budget(60, 0);
    assertThat(useUp(budget, lookup, 0)).isEqualTo(room);
    assertThat(useUp(budget, valuation, 0)).isZero();
    time.pass(61_000);
    assertThat(useUp(budget, lookup, 0)).isEqualTo(room - own);
    assertThat(useUp(budget, valuation, 0)).isEqualTo(own);
    time.pass(HOUR);
    assertThat(useUp(budget, lookup, 0)).isEqualTo(room);
  }

  @Test
  void underNextPriceLookupsLeaveValuationsTheirPartOfTheDay() {
    time.pass(23 * HOUR);
    assertThat(useUp(budget(0, 80), BudgetClaim.NEXT_PRICE_COMMAND, 0)).isEqualTo(15);
    assertThat(useUp(budget(0, 80), BudgetClaim.NEXT_PRICE_VALUATION, 0)).isEqualTo(5);
  }

  @Test
  void underLatestPriceAClosingHasItsPartOfTheMinuteAndOfTheDay() {
    time.pass(23 * HOUR);
    FetchTerms closing = new FetchTerms(QuotePurpose.QUOTE_PURPOSE_UNSPECIFIED, false, 0, true, 30);
    RequestBudget budget = budget(60, 160);
    assertThat(useUp(budget, BudgetClaim.BACKGROUND, closing)).isEqualTo(12);
    assertThat(useUp(budget, BudgetClaim.COMMAND, closing)).isEqualTo(3);
    assertThat(useUp(budget, BudgetClaim.CLOSING, closing)).isEqualTo(45);
    assertThat(useUp(budget(0, 160), BudgetClaim.BACKGROUND, closing)).isEqualTo(20);
    assertThat(useUp(budget(0, 160), BudgetClaim.COMMAND, closing)).isEqualTo(30);
    assertThat(useUp(budget(0, 160), BudgetClaim.CLOSING, closing)).isEqualTo(40);
  }
}
