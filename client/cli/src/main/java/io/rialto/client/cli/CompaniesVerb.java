package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.calls.ListCompaniesRequest;
import io.rialto.proto.calls.SearchCompaniesRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code companies [TEXT...]}. */
@Command(
    name = "companies",
    description =
        "Finds companies by name or ticker, or lists the market. Without TEXT, it lists the"
            + " shipped companies by sector, with the prices that are known without a fetch.")
@ReadOnly
final class CompaniesVerb extends CallVerb {
  @Parameters(
      paramLabel = "TEXT",
      arity = "0..*",
      description = "A name or a ticker, or its beginning. One typing error is tolerated.")
  private List<String> words = List.of();

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "With TEXT: the most companies to list, 1 to 50 (default: 10).")
  private int count;

  @Override
  int run(RialtoClient client) {
    require(count == 0 || !words.isEmpty(), "--count needs TEXT");
    return show(
        read(client), (object, list) -> object.setAll(MarketJson.of(list)), MarketText::companies);
  }

  private CallResult<CompanyList> read(RialtoClient client) {
    if (words.isEmpty()) {
      return client.trading().companies(ListCompaniesRequest.getDefaultInstance()).join();
    }
    SearchCompaniesRequest search =
        SearchCompaniesRequest.newBuilder()
            .setText(filter("TEXT", String.join(" ", words)))
            .setLimit(count)
            .build();
    return client.trading().searchCompanies(search).join();
  }
}
