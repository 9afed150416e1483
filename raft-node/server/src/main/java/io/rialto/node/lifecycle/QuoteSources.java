package io.rialto.node.lifecycle;

import io.rialto.node.cluster.bootstrap.JoinRecord;
import io.rialto.node.options.NodeOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The quote proxies that a node asks, and the file of the keys that verify their quotes. */
public record QuoteSources(List<String> proxies, Optional<Path> keyFile) {
  static QuoteSources of(NodeOptions options) {
    return new QuoteSources(options.quoteProxies(), Optional.ofNullable(options.quoteKeys()));
  }

  /** Takes what the options leave out from a join record that is stored in the directory. */
  QuoteSources withDefaults(JoinRecord joined, Path directory) {
    return new QuoteSources(
        proxies.isEmpty() ? joined.quoteProxies() : proxies,
        Optional.of(keyFile.orElse(JoinRecord.quoteKeys(directory))));
  }
}
