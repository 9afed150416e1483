package io.rialto.quoteproxy.simulator;

import io.rialto.quoteproxy.Limits;
import io.rialto.quoteproxy.LineChannel;
import io.rialto.quoteproxy.PathProtocol;
import io.rialto.quoteproxy.PathQuery;
import io.rialto.quoteproxy.PathThreads;
import java.io.IOException;
import java.nio.channels.AsynchronousSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers {@link PathProtocol#PATHS} on its own threads, without delays, faults or counts. Any
 * thread.
 */
final class PathDesk implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PathDesk.class);

  private final Optional<ContestPrices> market;
  private final ExecutorService threads;

  PathDesk(Optional<ContestPrices> market, ThreadFactory threads) {
    this.market = market;
    this.threads = PathThreads.bounded(threads);
  }

  /** Takes the connection over, or else returns the line that refuses it. */
  Optional<String> take(AsynchronousSocketChannel channel) {
    if (market.isEmpty()) {
      return Optional.of(PathProtocol.LEGACY);
    }
    long deadlineNanos = PathThreads.deadlineNanos(Limits.SIMULATOR_PATIENCE_MILLIS);
    try {
      threads.execute(() -> converse(new LineChannel(channel, deadlineNanos), market.get()));
      return Optional.empty();
    } catch (RejectedExecutionException full) {
      return Optional.of(PathProtocol.BUSY);
    }
  }

  private static void converse(LineChannel caller, ContestPrices prices) {
    try (caller) {
      long now = System.currentTimeMillis();
      caller.writeLine(PathProtocol.MARKET + " " + prices.startMillis(now));
      caller.writeLine(answer(caller, prices, now));
    } catch (IOException e) {
      LOG.debug("a conversation about paths broke off", e);
    }
  }

  private static String answer(LineChannel caller, ContestPrices prices, long nowMillis)
      throws IOException {
    List<PathQuery> queries = new ArrayList<>();
    try {
      String line = caller.readLine(Limits.SIMULATOR_REQUEST_BYTES_MAX);
      while (!line.isEmpty()) {
        queries.add(PathQuery.parse(line));
        PathQuery.requireFewEnough(queries);
        line = caller.readLine(Limits.SIMULATOR_REQUEST_BYTES_MAX);
      }
    } catch (IllegalArgumentException e) {
      return PathProtocol.COMPLAINT + e.getMessage();
    }
    return queries.stream()
        .map(query -> line(prices.path(query, nowMillis)))
        .collect(Collectors.joining("\n"));
  }

  private static String line(List<ContestPrices.Point> path) {
    return path.stream()
        .map(point -> point.timeMillis() + " " + point.priceCents())
        .collect(Collectors.joining(" "));
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
