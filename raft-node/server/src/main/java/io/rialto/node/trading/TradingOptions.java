package io.rialto.node.trading;

import io.rialto.node.trading.quotes.QuoteKeys;
import io.rialto.proto.shape.SymbolRules;
import java.util.List;

/**
 * Where a node gets prices, and of which symbols.
 *
 * @param quoteProxies host:port of the quote proxies, the preferred one first
 * @param quoteKeys the keys that quotes are checked with
 * @param symbolsAtBootstrap the cluster's setting if this node writes its first entry
 */
public record TradingOptions(
    List<String> quoteProxies, QuoteKeys quoteKeys, SymbolRules symbolsAtBootstrap) {}
