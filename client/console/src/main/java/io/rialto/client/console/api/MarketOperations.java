package io.rialto.client.console.api;

import static io.rialto.client.console.api.ResourceOperations.filter;

import com.google.protobuf.Message;
import io.rialto.client.cli.HumanInput;
import io.rialto.client.cli.MarketJson;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.calls.GetPriceSeriesRequest;
import io.rialto.proto.calls.ListCompaniesRequest;
import io.rialto.proto.calls.PriceSeries;
import io.rialto.proto.calls.SearchCompaniesRequest;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Companies and prices over time. Nodes check the values. Thread-safe. */
record MarketOperations(GatewayClient cluster) {

  CompletableFuture<JsonAnswer> listCompanies(ApiRequest request) {
    Map<String, String> given = request.parameters("search", "limit", "symbols", "consistency");
    return new TypedCalls(cluster, request)
        .query(
            given.containsKey("search") ? search(given) : list(given),
            ApiRequest.consistency(given),
            body -> MarketJson.of(CompanyList.parseFrom(body)));
  }

  private static Message search(Map<String, String> given) {
    if (given.containsKey("symbols")) {
      throw new IllegalArgumentException("give either search or symbols");
    }
    SearchCompaniesRequest.Builder search =
        SearchCompaniesRequest.newBuilder().setText(filter(given, "search"));
    if (given.containsKey("limit")) {
      long limit = ApiRequest.number("limit", given.get("limit"));
      search.setLimit((int) Math.min(limit, Integer.MAX_VALUE));
    }
    return search.build();
  }

  private static Message list(Map<String, String> given) {
    if (given.containsKey("limit")) {
      throw new IllegalArgumentException("limit needs search");
    }
    ListCompaniesRequest.Builder list = ListCompaniesRequest.newBuilder();
    if (given.containsKey("symbols")) {
      Stream.of(filter(given, "symbols").split(",", -1))
          .map(HumanInput::symbol)
          .forEach(list::addSymbols);
    }
    return list.build();
  }

  CompletableFuture<JsonAnswer> readPrices(ApiRequest request) {
    Map<String, String> given = request.parameters("range", "until", "consistency");
    GetPriceSeriesRequest query =
        GetPriceSeriesRequest.newBuilder()
            .setSymbol(HumanInput.symbol(ResourceOperations.lastSegment(request)))
            .setRange(filter(given, "range"))
            .setUntilMillis(given.containsKey("until") ? untilMillis(given.get("until")) : 0)
            .build();
    return new TypedCalls(cluster, request)
        .query(
            query,
            ApiRequest.consistency(given),
            body -> MarketJson.of(PriceSeries.parseFrom(body)));
  }

  private static long untilMillis(String text) {
    if (text.matches("[0-9]+")) {
      return ApiRequest.number("until", text);
    }
    String rule =
        "until must be a number of milliseconds, or a time after 1970 such as"
            + " 2030-01-31T16:00:00Z; write the + of an offset as %2B";
    return HumanInput.millis(text).orElseThrow(() -> new IllegalArgumentException(rule));
  }
}
