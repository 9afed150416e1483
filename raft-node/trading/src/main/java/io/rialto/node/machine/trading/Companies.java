package io.rialto.node.machine.trading;

import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.shape.SymbolRules;
import java.util.List;
import java.util.Optional;

/** The names that a node knows. They are not replicated, so only queries may use them. */
public interface Companies {
  /** By sector and name. */
  List<Company> shipped();

  /** The company of a symbol in any spelling. */
  Optional<Company> find(String symbol);

  /** The best matches first, among the companies whose symbols the rules accept. */
  List<Company> search(String text, int limit, SymbolRules rules);

  /** Whose list is used beside the shipped one; empty for none. */
  String provider();

  long providerListMillis();

  /** A reply that says where its names come from. */
  default CompanyList.Builder newList() {
    return CompanyList.newBuilder()
        .setProvider(provider())
        .setProviderListMillis(providerListMillis());
  }
}
