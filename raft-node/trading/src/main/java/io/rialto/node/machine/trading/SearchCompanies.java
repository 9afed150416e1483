package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.SearchCompaniesRequest;
import java.util.List;
import java.util.Optional;

/** Finds companies by name or ticker, among those whose symbols the cluster accepts. */
final class SearchCompanies implements CallRule.OfQuery<SearchCompaniesRequest> {
  private static final int LIMIT_DEFAULT = 10;

  @Override
  public Class<SearchCompaniesRequest> requestType() {
    return SearchCompaniesRequest.class;
  }

  @Override
  public Optional<String> fault(SearchCompaniesRequest request) {
    String text = request.getText();
    return FieldChecks.unless(
            text.codePointCount(0, text.length()) <= MachineLimits.SEARCH_LENGTH_MAX,
            "text must have at most " + MachineLimits.SEARCH_LENGTH_MAX + " characters")
        .or(() -> FieldChecks.within("limit", limit(request), 1, MachineLimits.SEARCH_RESULTS_MAX));
  }

  private static int limit(SearchCompaniesRequest request) {
    return request.getLimit() == 0 ? LIMIT_DEFAULT : request.getLimit();
  }

  @Override
  public Answer answer(SearchCompaniesRequest request, QueryContext context) {
    Companies companies = context.companies();
    List<Company> found =
        companies.search(request.getText(), limit(request), SymbolSetting.in(context.state()));
    return CallReply.done(companies.newList().addAllCompanies(found).build());
  }
}
