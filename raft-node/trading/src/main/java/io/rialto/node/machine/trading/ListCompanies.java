package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.calls.ListCompaniesRequest;
import io.rialto.proto.shape.SymbolRules;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Shows the shipped companies or those of some symbols, with the prices that are known for free.
 */
final class ListCompanies implements CallRule.OfQuery<ListCompaniesRequest> {

  @Override
  public Class<ListCompaniesRequest> requestType() {
    return ListCompaniesRequest.class;
  }

  @Override
  public Optional<String> fault(ListCompaniesRequest request) {
    return FieldChecks.unless(
            request.getSymbolsCount() <= MachineLimits.COMPANY_SYMBOLS_MAX,
            "at most " + MachineLimits.COMPANY_SYMBOLS_MAX + " symbols can be listed at once")
        .or(
            () ->
                request.getSymbolsList().stream()
                    .flatMap(symbol -> SymbolRules.EXCHANGE.check(symbol).stream())
                    .findFirst());
  }

  /** Without prices. A symbol that was asked for keeps its spelling, in upper case. */
  static List<Company> named(ListCompaniesRequest request, Companies companies, SymbolRules rules) {
    if (request.getSymbolsCount() == 0) {
      return companies.shipped().stream().filter(each -> rules.accepts(each.getSymbol())).toList();
    }
    return request.getSymbolsList().stream()
        .map(
            symbol ->
                companies.find(symbol).orElse(Company.getDefaultInstance()).toBuilder()
                    .setSymbol(symbol.toUpperCase(Locale.ROOT))
                    .build())
        .toList();
  }

  @Override
  public Answer answer(ListCompaniesRequest request, QueryContext context) {
    Companies companies = context.companies();
    List<Company> named = named(request, companies, SymbolSetting.in(context.state()));
    CompanyList.Builder list = companies.newList();
    if (request.getWithoutPrices()) {
      return CallReply.done(list.addAllCompanies(named).build());
    }
    ShownPrices prices = new ShownPrices(context.state(), context.sourcePrices());
    ShownPrices.Label label = prices.label();
    for (Company company : named) {
      ShownPrices.OfSymbol shown = prices.of(company.getSymbol());
      label = label.source().isEmpty() ? shown.label() : label;
      list.addCompanies(shown.label().equals(label) ? shown.priced(company) : company);
    }
    list.setIncomplete(context.sourcePrices().isIncomplete());
    return CallReply.done(list.setSource(label.source()).setPriceModel(label.priceModel()).build());
  }
}
