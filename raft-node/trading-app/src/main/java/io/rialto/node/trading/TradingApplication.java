package io.rialto.node.trading;

import io.rialto.node.application.Application;
import io.rialto.node.application.ApplicationOptions;
import io.rialto.node.options.IngressOptions;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.trading.quotes.QuoteKeys;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/** The built-in state machine. */
public record TradingApplication(HostedTrading stateMachine) implements Application {

  @Override
  public void check(NodeOptions options) {
    keysIn(Optional.ofNullable(options.quoteKeys()));
  }

  @Override
  public TradingAdapter open(
      ReplicatedMachine replica, IngressOptions node, ApplicationOptions options) {
    return new TradingAdapter(
        replica, stateMachine.trading().calls(), node, options, keysIn(options.quoteKeyFile()));
  }

  private static QuoteKeys keysIn(Optional<Path> file) {
    try {
      return file.map(QuoteKeys::ofFile).orElseGet(QuoteKeys::none);
    } catch (UncheckedIOException | IllegalArgumentException e) {
      throw new IllegalArgumentException("--quote-keys: " + e.getMessage(), e);
    }
  }
}
