package io.rialto.client.console;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.calls.GetPriceSeriesRequest;
import io.rialto.proto.calls.ListCompaniesRequest;
import io.rialto.proto.calls.PriceSeries;
import io.rialto.proto.calls.SearchCompaniesRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import java.util.List;
import java.util.Locale;

/** Replies to the queries for companies and prices over time. */
final class ScriptedMarket {
  /** As long as a provider's name can be, without a place to break it. */
  static final String HOSTILE_NAME = "<img/src=x/onerror=alert(1)>" + "W".repeat(92);

  private static final List<Company> COMPANIES =
      List.of(
          company("DIS", "Walt Disney", "Media"),
          company("EVIL", HOSTILE_NAME, "Media"),
          company("AAPL", "Apple", "Technology"),
          company("AMAT", "Applied Materials", "Technology"));

  private ScriptedMarket() {}

  private static Company company(String symbol, String name, String sector) {
    return Company.newBuilder().setSymbol(symbol).setName(name).setSector(sector).build();
  }

  static String method(QueryRequest query) {
    return query.getCall().getType().replaceAll(".*\\.|Request", "");
  }

  static boolean isFor(QueryRequest query) {
    return List.of("SearchCompanies", "ListCompanies", "GetPriceSeries").contains(method(query));
  }

  static QueryReply reply(Message body) {
    return QueryReply.newBuilder().setBody(body.toByteString()).build();
  }

  static Message answer(QueryRequest query, long nowMillis) {
    ByteString body = query.getCall().getBody();
    try {
      return switch (method(query)) {
        case "SearchCompanies" -> search(SearchCompaniesRequest.parseFrom(body).getText());
        case "ListCompanies" -> list(ListCompaniesRequest.parseFrom(body), nowMillis);
        default -> series(GetPriceSeriesRequest.parseFrom(body), nowMillis);
      };
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static CompanyList search(String text) {
    String wanted = text.toUpperCase(Locale.ROOT);
    CompanyList.Builder found = CompanyList.newBuilder();
    for (Company company : COMPANIES) {
      if ((company.getSymbol() + company.getName()).toUpperCase(Locale.ROOT).contains(wanted)) {
        found.addCompanies(company);
      }
    }
    return found.build();
  }

  private static CompanyList list(ListCompaniesRequest request, long nowMillis) {
    CompanyList.Builder list = CompanyList.newBuilder();
    if (!request.getWithoutPrices()) {
      list.setSource("simulated")
          .setPriceModel("market")
          .setIncomplete(request.getSymbolsList().contains("AMAT"));
    }
    for (Company company : COMPANIES) {
      if (request.getSymbolsCount() == 0
          || request.getSymbolsList().contains(company.getSymbol())) {
        Company.Builder listed = list.addCompaniesBuilder().mergeFrom(company);
        if (!request.getWithoutPrices()) {
          listed
              .setPriceCents(110_00)
              .setPriceTimeMillis(nowMillis - 60_000)
              .setPreviousCloseCents(100_00);
        }
      }
    }
    return list.build();
  }

  /** A thousand points that rise to 110.00 a minute ago; for AMAT, the source does not answer. */
  private static PriceSeries series(GetPriceSeriesRequest request, long nowMillis) {
    PriceSeries.Builder series = PriceSeries.newBuilder().setUntilMillis(nowMillis);
    if (request.getSymbol().equals("AMAT")) {
      return series.setIncomplete(true).build();
    }
    long stepMillis = ScriptedContest.DAY * (request.getRange().equals("month") ? 30 : 1) / 998;
    for (int back = 998; back >= 0; back--) {
      (back > 500 ? series.addBeforeStartBuilder() : series.addSimulatedBuilder())
          .setTimeMillis(nowMillis - 60_000 - back * stepMillis)
          .setPriceCents(110_00 - back);
    }
    series.addLogged(series.getSimulated(100));
    return series.setPreviousCloseCents(100_00).build();
  }
}
