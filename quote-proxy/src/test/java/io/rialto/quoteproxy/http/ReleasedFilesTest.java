package io.rialto.quoteproxy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.proto.quotes.ListedCompany;
import io.rialto.quoteproxy.legacy.SourceException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the quote proxy of a release stored for an HTTP source still means the same. */
class ReleasedFilesTest {
  private static final Path RELEASE = Path.of("src/test/resources/fixtures/0.3.0");
  private static final long NOON = 20_000 * RequestBudget.DAY_MILLIS + 43_200_000;

  /** Three commands, two scheduled fetches and a valuation, and then a pause of 5 s. */
  private static final RequestBudget.Stored COUNTS =
      new RequestBudget.Stored("finnhub", 20_000, 6, 2, 1, NOON + 5_000, Map.of(NOON / 1_000, 6L));

  @TempDir Path directory;

  @Test
  void theBudgetHasItsCounts() throws IOException {
    copy("price-budget.json");

    assertThat(budget().read()).contains(COUNTS);
  }

  @Test
  void theSyncedCopyStandsInForAnEmptyBudget() throws IOException {
    copy("price-budget.json.synced");
    Files.createFile(directory.resolve("price-budget.json"));

    assertThat(budget().read()).contains(COUNTS);
  }

  @Test
  void aFutureTimeIsStillRefusedOnceItHasPassed() throws IOException, SourceException {
    copy("future-times.txt");
    FutureTimes times = new FutureTimes(directory);
    long refused = NOON + 3_600_000;

    times.check("BRK-B", refused + 1, refused + 1);
    assertThatThrownBy(() -> times.check("BRK-B", refused, refused + 1))
        .isInstanceOf(SourceException.class);
  }

  @Test
  void theListOfCompaniesOfRelease050IsRead() {
    ListingsFiles files =
        new ListingsFiles(RELEASE.resolveSibling("0.5.0"), HttpApi.finnhub(Optional.empty()));

    assertThat(files.attemptMillis()).hasValue(NOON);
    assertThat(files.read().getFetchedMillis()).isEqualTo(NOON);
    assertThat(files.read().getCompaniesList())
        .containsExactly(
            ListedCompany.newBuilder().setSymbol("EXA.B").setName("Example Company").build());
  }

  private BudgetFile budget() {
    return new BudgetFile(directory.resolve(RequestBudget.FILE), Runnable::run);
  }

  private void copy(String name) throws IOException {
    Files.copy(RELEASE.resolve(name), directory.resolve(name));
  }
}
