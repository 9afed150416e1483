package io.rialto.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.rialto.client.scripted.ScriptedCalls;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.calls.GetPriceSeriesRequest;
import io.rialto.proto.calls.PriceSeries;
import io.rialto.proto.calls.SearchCompaniesRequest;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** {@code companies} and {@code prices}, against a scripted node. */
@Timeout(120)
class MarketVerbsTest {
  private final ScriptedCalls node = new ScriptedCalls();

  private CommandLineRun run(String line) {
    return CommandLineRun.onVirtualTime(node, (line + " --deadline 100").split(" ", -1));
  }

  private ByteString asked() {
    return node.queries.get(0).getCall().getBody();
  }

  @Test
  void theWordsAreOneSearchAndANameCannotControlTheTerminal() throws IOException {
    String name = "Coca\033[2J\nCola" + Character.toString(0x202E) + Character.toString(0x9B);
    CompanyList.Builder found = CompanyList.newBuilder();
    found.addCompaniesBuilder().setSymbol("KO").setName(name);
    node.answer(found);
    node.answer(PriceSeries.newBuilder().setSymbol("KO").setName(name));

    assertThat(run("companies coca cola --count 3").out().lines())
        .containsExactly("symbol  name", "KO      Coca [2J Cola");
    assertThat(SearchCompaniesRequest.parseFrom(asked()))
        .isEqualTo(SearchCompaniesRequest.newBuilder().setText("coca cola").setLimit(3).build());
    assertThat(run("prices KO").out()).startsWith("KO (Coca [2J Cola )");
  }

  @ParameterizedTest
  @CsvSource({
    "simulated, simulated prices",
    "finnhub, prices from finnhub",
    "'', may be simulated"
  })
  void theMarketSaysWhereItsPricesAreFrom(String source, String label) {
    CompanyList.Builder market = CompanyList.newBuilder().setSource(source);
    market
        .addCompaniesBuilder()
        .setSymbol("DIS")
        .setPriceCents(99_00)
        .setPreviousCloseCents(100_00);
    market.addCompaniesBuilder().setSymbol("F").setPreviousCloseCents(10_00);
    node.answer(market);

    assertThat(run("companies").out())
        .containsPattern("DIS +99.00 +-1.00%")
        .contains("\nF\n", label);
  }

  @Test
  void theTextIsThinnedUpToTheNewestPointAndTheJsonIsWhole() throws IOException {
    PriceSeries.Builder series = PriceSeries.newBuilder().setSymbol("DIS").setRange("month");
    for (int point = 0; point < 999; point++) {
      (point < 500 ? series.addBeforeStartBuilder() : series.addSimulatedBuilder())
          .setTimeMillis(point * 60_000L)
          .setPriceCents(100_00 + point);
    }
    series.addLoggedBuilder().setTimeMillis(999 * 60_000L).setPriceCents(123_45);
    node.answer(series);
    node.answer(series);

    String text = run("prices $DIS --range month --until 1970-01-02T01:00+01:00").out();
    JsonNode json = Json.MAPPER.readTree(run("prices DIS --json").out()).get("prices");

    assertThat(GetPriceSeriesRequest.parseFrom(asked()))
        .isEqualTo(
            GetPriceSeriesRequest.newBuilder()
                .setSymbol("DIS")
                .setRange("month")
                .setUntilMillis(86_400_000)
                .build());
    assertThat(text)
        .containsPattern("logged +123.45\n30 of 1000 points")
        .contains("  invented  ", "  simulated  ", "simulated prices");
    assertThat(json.get("beforeStart")).hasSize(500);
    assertThat(json.get("simulated")).hasSize(499);
    assertThat(json.at("/logged/0/price").stringValue()).isEqualTo("123.45");
    assertThat(json.get("pricesSimulated").asBoolean()).isTrue();
  }

  @Test
  void anIncompleteReplySaysSo() {
    node.answer(PriceSeries.newBuilder().setIncomplete(true));
    node.answer(CompanyList.newBuilder().setIncomplete(true));

    assertThat(run("prices DIS").out()).contains("\nnone\nincomplete: ");
    assertThat(run("companies").out()).contains("\nincomplete: ");
  }

  @Test
  void aNameThatIsGivenAsASymbolLeadsToTheSearch() {
    node.answer(PriceSeries.newBuilder().setSymbol("DISNEY"));
    node.answer(PriceSeries.newBuilder().setSymbol("DIS").setName("Walt Disney"));

    assertThat(run("prices disney").out()).contains("rialto companies NAME");
    assertThat(run("prices DIS").out()).doesNotContain("rialto companies");
  }

  @ParameterizedTest
  @CsvSource({
    "prices DIS --until tomorrow, --until must be a time",
    "prices DIS --range=, --range must not be empty",
    "companies --count 5, --count needs TEXT"
  })
  void aMistakeIsNamedAndNothingIsAsked(String line, String complaint) {
    CommandLineRun run = run(line);

    assertThat(run.exitCode()).isEqualTo(ExitCodes.USAGE);
    assertThat(run.error()).contains(complaint);
    assertThat(node.queries).isEmpty();
  }
}
