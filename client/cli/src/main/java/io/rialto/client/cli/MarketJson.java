package io.rialto.client.cli;

import static io.rialto.client.cli.ResourceJson.list;
import static io.rialto.client.cli.ResourceJson.object;
import static io.rialto.client.cli.ResourceJson.price;
import static io.rialto.client.cli.ResourceJson.text;
import static io.rialto.client.cli.ResourceJson.time;

import io.rialto.client.sdk.Prices;
import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.calls.PricePoint;
import io.rialto.proto.calls.PriceSeries;
import io.rialto.proto.shape.Money;
import tools.jackson.databind.node.ObjectNode;

/** Companies and prices over time as JSON, in the style of {@link ResourceJson}. */
public final class MarketJson {
  private MarketJson() {}

  public static ObjectNode of(CompanyList companies) {
    return list("companies", companies.getCompaniesList(), MarketJson::of)
        .put("listProvider", text(companies.getProvider()))
        .put("listFetchedAt", time(companies.getProviderListMillis()))
        .put("priceSource", text(companies.getSource()))
        .put("priceModel", text(companies.getPriceModel()))
        .put("pricesSimulated", Prices.areSimulated(companies).orElse(null))
        .put("incomplete", companies.getIncomplete());
  }

  public static ObjectNode of(PriceSeries series) {
    ObjectNode json =
        object()
            .put("symbol", series.getSymbol())
            .put("name", text(series.getName()))
            .put("range", series.getRange())
            .put("from", series.getFromMillis())
            .put("until", series.getUntilMillis())
            .put(
                "previousClose",
                series.hasPreviousCloseCents() ? price(series.getPreviousCloseCents()) : null)
            .put("priceSource", text(series.getSource()))
            .put("priceModel", text(series.getPriceModel()))
            .put("pricesSimulated", Prices.areSimulated(series).orElse(null))
            .put("incomplete", series.getIncomplete());
    json.setAll(list("logged", series.getLoggedList(), MarketJson::of));
    json.setAll(list("simulated", series.getSimulatedList(), MarketJson::of));
    json.setAll(list("beforeStart", series.getBeforeStartList(), MarketJson::of));
    return object().set("prices", json);
  }

  private static ObjectNode of(Company company) {
    return object()
        .put("symbol", company.getSymbol())
        .put("name", text(company.getName()))
        .put("sector", text(company.getSector()))
        .put("price", company.hasPriceCents() ? price(company.getPriceCents()) : null)
        .put("priceTime", company.hasPriceTimeMillis() ? time(company.getPriceTimeMillis()) : null)
        .put("fromPath", company.getFromPath())
        .put(
            "previousClose",
            company.hasPreviousCloseCents() ? price(company.getPreviousCloseCents()) : null);
  }

  private static ObjectNode of(PricePoint point) {
    return object()
        .put("time", point.getTimeMillis())
        .put("price", Money.format(point.getPriceCents()));
  }
}
