package io.rialto.node.application;

import io.rialto.proto.shape.SymbolRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a node passes on to its application, from its options or from the cluster that it has
 * joined. A custom state machine ignores them.
 *
 * @param quoteProxies host:port of the quote proxies, the preferred one first
 * @param quoteKeyFile has the keys that quotes are checked with
 * @param symbolsAtBootstrap the cluster's setting if this node writes its first entry
 */
public record ApplicationOptions(
    List<String> quoteProxies, Optional<Path> quoteKeyFile, SymbolRules symbolsAtBootstrap) {}
