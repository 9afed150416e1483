package io.rialto.quoteproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rialto.quoteproxy.http.HttpOptions;
import io.rialto.quoteproxy.http.RequestBudget;
import io.rialto.quoteproxy.proxy.Prices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Only options are read here: no proxy starts, and nothing is sent. */
class PriceOptionsTest {
  @TempDir Path directory;

  private Prices prices(String words, String key) {
    return CommandLine.populateCommand(
            new PriceOptions(), words.isEmpty() ? new String[0] : words.split(" "))
        .prices(
            directory,
            Map.of("FINNHUB_API_KEY", key, "TWELVE_DATA_API_KEY", key, "PRICES_API_KEY", key));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      emptyValue = "",
      value = {
        "--prices=finnhub | '' | set FINNHUB_API_KEY",
        "--prices=finnhub | SECRET key | FINNHUB_API_KEY is no API key",
        "--prices=finnhub --prices-key-file=SECRET | '' | no such file",
        "--prices=SECRET | '' | --prices is one of",
        "--prices-max-age=1h | '' | need --prices finnhub",
        "--prices=finnhub --prices-max-age=15 | SECRET | such as 90s",
        "--prices=finnhub --prices-per-day=-1 | SECRET | -1 is not between",
        "--prices=finnhub --prices-ca=missing.pem | SECRET | no certificate can be read",
        "--prices=finnhub --prices-pointer=/c | SECRET | need --prices http",
        "--prices=finnhub --prices-url=http://prices.example | SECRET | only for a loopback",
        "--prices=finnhub --prices-url=http://127.0.0.1.example | SECRET | only for a loopback",
        "--prices=finnhub --prices-url=https://me:SECRET@prices.example | SECRET | without a user name",
        "--prices=finnhub --prices-url=https://prices.example?token=SECRET | SECRET | only the base",
        "--prices=http | SECRET | needs --prices-url and --prices-pointer",
        "--prices=http --prices-pointer=c --prices-url=https://p.example/{symbol} | '' | no JSON pointer",
        "--prices=http --prices-pointer=/c --prices-url=https://p.example/quote | '' | must contain {symbol}",
        "--prices=http --prices-pointer=/c --prices-url=https://{symbol}.example/ | '' | cannot contain a placeholder",
        "--prices=http --prices-pointer=/c --prices-url=https://p.example/{symbol}/{SECRET} | '' | is no URL",
        "--prices=http --prices-pointer=/c --prices-url=https://p.example/?apikey=SECRET&s={symbol} | '' | write {key}",
        "--prices=http --prices-pointer=/c --prices-url=https://p.example/{symbol} --prices-header=X-Api-Key:SECRET | '' | write {key}",
        "--prices=http --prices-pointer=/c --prices-url=https://p.example/{symbol} --prices-header=SECRET | '' | Name: value",
        "--prices=http --prices-pointer=/c --prices-url=https://p.example/SECRET/{symbol} | SECRET | never the key itself",
        "--prices=http --prices-pointer=/c --prices-url=https://p.example/{symbol} --prices-max-age=1h | '' | needs --prices-time-pointer"
      })
  void whatCannotWorkIsNamedAndNoKeyIsRepeated(String words, String key, String complaint) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> prices(words, key))
        .withMessageContaining(complaint)
        .withMessageNotContaining("SECRET");
  }

  @ParameterizedTest
  @CsvSource({"finnhub, finnhub.io, 60, 0", "Twelve-Data, api.twelvedata.com, 8, 800"})
  void presetsHaveTheirFreePlansBudgets(String name, String host, int perMinute, int perDay) {
    HttpOptions http =
        prices("--prices=" + name + " --prices-max-age=2d", "SECRET").http().orElseThrow();
    assertThat(http.api().request().host()).isEqualTo(host);
    assertThat(http.perMinute()).isEqualTo(perMinute);
    assertThat(http.perDay()).isEqualTo(perDay);
    assertThat(http.ageMax()).contains(Duration.ofDays(2));
    assertThat(http.toString()).doesNotContain("SECRET");
  }

  @Test
  void aProxyThatServedRealPricesDoesNotFallBackToOthers() throws IOException {
    assertThat(prices("", "")).isEqualTo(Prices.LEGACY);
    Files.createFile(directory.resolve(RequestBudget.FILE));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> prices("", ""))
        .withMessageContaining("real prices");
    assertThat(prices("--prices=simulator", "")).isEqualTo(Prices.SIMULATOR);
  }
}
