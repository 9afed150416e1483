package io.rialto.quoteproxy.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.rialto.quoteproxy.Endpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContestPricesTest {
  private static final long START = 1_700_000_000_000L;
  private static final double DAY_MILLIS = 86_400_000;
  private static final int SYMBOLS = 1_000;

  private final ContestPrices prices = new ContestPrices(START, new byte[32]);

  private static double mean(ToDoubleFunction<String> ofSymbol) {
    return IntStream.range(0, SYMBOLS).mapToObj(i -> "S" + i).mapToDouble(ofSymbol).sum() / SYMBOLS;
  }

  private double ratio(String symbol, long from, long millis) {
    return (double) prices.priceCents(symbol, START + from + millis)
        / prices.priceCents(symbol, START + from);
  }

  /** From 3 seconds to 20 months, within four standard errors. */
  @ParameterizedTest
  @ValueSource(longs = {3L << 10, 3L << 25, 3L << 34})
  void movesHaveTheStatedSizeNoDriftAndNoMemory(long millis) {
    double variance = 0.03 * 0.03 * millis / DAY_MILLIS;
    double error = 4 / Math.sqrt(SYMBOLS);
    ToDoubleFunction<String> first = symbol -> Math.log(ratio(symbol, 0, millis)) + variance / 2;
    ToDoubleFunction<String> second =
        symbol -> Math.log(ratio(symbol, millis, millis)) + variance / 2;

    assertThat(mean(symbol -> ratio(symbol, 0, millis)))
        .isCloseTo(1, within(error * Math.sqrt(Math.expm1(variance))));
    assertThat(mean(symbol -> Math.pow(first.applyAsDouble(symbol), 2)))
        .isCloseTo(variance, withinPercentage(18));
    assertThat(mean(symbol -> first.applyAsDouble(symbol) * second.applyAsDouble(symbol)))
        .isCloseTo(0, within(error * variance));
  }

  @Test
  void pricesStartHighEvenIfTheClockIsBeforeTheStart() {
    assertThat(IntStream.range(0, SYMBOLS).mapToLong(i -> prices.priceCents("S" + i, START - i)))
        .allMatch(cents -> cents >= 100_00 && cents <= 500_00);
  }

  @Test
  void aPriceDependsOnlyOnSeedStockAndTime() {
    long time = START + 123_456_789;

    // Pinned, so that no upgrade moves the prices of a running contest.
    assertThat(List.of("BRK.B", "brk-b", "NYSE:BRK/B", "BRK.B"))
        .extracting(symbol -> prices.priceCents(symbol, time))
        .containsOnly(37369L);
    assertThat(new ContestPrices(START, new byte[] {1}).priceCents("BRK.B", time))
        .isNotEqualTo(prices.priceCents("BRK.B", time));
  }

  @Test
  void aReplyHasThePriceOfItsOwnTime(@TempDir Path directory) throws IOException {
    Path seed = Files.writeString(directory.resolve("seed"), START + " " + "0".repeat(64) + "\n");
    Desk desk =
        new Desk(
            SimulatorOptions.standard(new Endpoint("127.0.0.1", 0), 1),
            Optional.of(ContestPrices.read(seed)));

    byte[] reply = desk.reply("ABC,alice".getBytes(StandardCharsets.US_ASCII)).bytes();

    String[] fields = new String(reply, StandardCharsets.US_ASCII).split(",", -1);
    assertThat(Long.parseLong(fields[0].replace(".", "")))
        .isEqualTo(prices.priceCents("ABC", Long.parseLong(fields[3])));
    assertThat(fields[4]).startsWith("contest:");
  }

  @Test
  void aMissingOrDamagedSeedIsRefusedWithoutShowingIt(@TempDir Path directory) throws IOException {
    Path truncated = Files.writeString(directory.resolve("seed"), START + " " + "ab".repeat(31));

    for (Path file : List.of(truncated, directory, directory.resolve("missing"))) {
      assertThatThrownBy(() -> ContestPrices.read(file))
          .hasMessageContaining("missing or damaged")
          .hasMessageNotContaining("abab");
    }
  }
}
