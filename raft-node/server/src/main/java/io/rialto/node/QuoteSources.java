package io.rialto.node;

import io.rialto.node.bootstrap.JoinRecord;
import io.rialto.node.ops.NodeOptions;
import io.rialto.node.trading.quotes.QuoteKeys;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The quote proxies that a node asks, and the public keys that verify their quotes. */
record QuoteSources(List<String> proxies, Optional<Path> keyFile, QuoteKeys keys) {
  static QuoteSources of(NodeOptions options) {
    Optional<Path> file = Optional.ofNullable(options.quoteKeys());
    return new QuoteSources(
        options.quoteProxies(), file, file.map(QuoteSources::read).orElseGet(QuoteKeys::none));
  }

  /** Takes what the options leave out from a join record that is stored in the directory. */
  QuoteSources withDefaults(JoinRecord joined, Path directory) {
    Path file = keyFile.orElse(JoinRecord.quoteKeys(directory));
    return new QuoteSources(
        proxies.isEmpty() ? joined.quoteProxies() : proxies,
        Optional.of(file),
        keyFile.isPresent() ? keys : read(file));
  }

  private static QuoteKeys read(Path file) {
    try {
      return QuoteKeys.ofFile(file);
    } catch (UncheckedIOException | IllegalArgumentException e) {
      throw new IllegalArgumentException("--quote-keys: " + e.getMessage(), e);
    }
  }
}
