package io.rialto.client.sdk;

import static io.rialto.client.sdk.Prices.Origin.BEFORE_START;
import static io.rialto.client.sdk.Prices.Origin.LOGGED;
import static io.rialto.client.sdk.Prices.Origin.SIMULATED;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.sdk.Prices.Point;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.calls.PriceSeries;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PricesTest {
  @Test
  void pointsAreInOrderOfTimeAndTheInventedOnesComeOnlyOnRequest() {
    PriceSeries.Builder lists = PriceSeries.newBuilder();
    lists.addBeforeStartBuilder().setTimeMillis(1).setPriceCents(10);
    lists.addSimulatedBuilder().setTimeMillis(2).setPriceCents(20);
    lists.addSimulatedBuilder().setTimeMillis(4).setPriceCents(40);
    lists.addLoggedBuilder().setTimeMillis(3).setPriceCents(30);
    lists.addLoggedBuilder().setTimeMillis(4).setPriceCents(41);
    PriceSeries series = lists.build();

    assertThat(Prices.points(series))
        .containsExactly(
            new Point(2, 20, SIMULATED), new Point(3, 30, LOGGED), new Point(4, 41, LOGGED));
    assertThat(Prices.pointsWithBeforeStart(series))
        .hasSize(4)
        .startsWith(new Point(1, 10, BEFORE_START));
    assertThat(Prices.areSimulated(series)).as("a path needs no named source").contains(true);
  }

  @ParameterizedTest
  @CsvSource({
    "simulated, '', true",
    "quote-server, '', true",
    "'', legacy, true",
    "finnhub, '', false",
    "'', '',"
  })
  void onlyAProvidersPricesCountAsReal(String source, String model, Boolean areSimulated) {
    PriceSeries series = PriceSeries.newBuilder().setSource(source).setPriceModel(model).build();
    CompanyList list = CompanyList.newBuilder().setSource(source).setPriceModel(model).build();

    assertThat(Prices.areSimulated(series)).isEqualTo(Optional.ofNullable(areSimulated));
    assertThat(Prices.areSimulated(list)).isEqualTo(Optional.ofNullable(areSimulated));
  }
}
