package io.rialto.quoteproxy.proxy;

import io.grpc.Status;
import io.rialto.proto.quotes.PastPrices;
import io.rialto.proto.quotes.PastPricesReply;
import io.rialto.quoteproxy.Endpoint;
import io.rialto.quoteproxy.LineChannel;
import io.rialto.quoteproxy.PathProtocol;
import io.rialto.quoteproxy.PathQuery;
import io.rialto.quoteproxy.PathThreads;
import java.io.IOException;
import java.nio.channels.AsynchronousSocketChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the simulator for its price model and its paths, on threads and connections that no quote
 * uses. Only for a source that is known to be the simulator: the legacy server would charge for
 * each request. Any thread.
 */
final class SimulatorPaths implements Display {
  private static final Logger LOG = LoggerFactory.getLogger(SimulatorPaths.class);
  private static final long MODEL_LOOK_MILLIS = 2_000;

  /** Proxy and simulator often start together. */
  private static final long MODEL_RETRY_MILLIS = 250;

  private static final int GREETING_LENGTH_MAX = 256;

  /** Two numbers of up to 19 digits, each with a blank. */
  private static final int POINT_LENGTH_MAX = 40;

  private final Endpoint simulator;
  private final ExecutorService threads;
  private final ScheduledExecutorService modelWatch;
  private volatile String model = "";

  SimulatorPaths(Endpoint simulator, ThreadFactory threads) {
    this.simulator = simulator;
    this.threads = PathThreads.bounded(threads);
    this.modelWatch = Executors.newSingleThreadScheduledExecutor(threads);
  }

  @Override
  public void start() {
    modelWatch.execute(this::lookAtModel);
  }

  /** While the simulator is down, its last answer stands. */
  private void lookAtModel() {
    long pauseMillis = MODEL_LOOK_MILLIS;
    try (LineChannel line = open(PathThreads.deadlineNanos(MODEL_LOOK_MILLIS))) {
      String said = ask(line, PathProtocol.MODEL);
      model = said.equals(PathProtocol.MARKET) || said.equals(PathProtocol.LEGACY) ? said : "";
    } catch (IOException e) {
      LOG.debug("the simulator does not tell its price model", e);
      pauseMillis = model.isEmpty() ? MODEL_RETRY_MILLIS : pauseMillis;
    }
    modelWatch.schedule(this::lookAtModel, pauseMillis, TimeUnit.MILLISECONDS);
  }

  @Override
  public String priceModel() {
    return model;
  }

  @Override
  public CompletableFuture<PastPricesReply> pastPrices(List<PathQuery> queries, long waitMillis) {
    long deadlineNanos = PathThreads.deadlineNanos(waitMillis);
    try {
      return CompletableFuture.supplyAsync(() -> fetch(queries, deadlineNanos), threads);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedFuture(busy());
    }
  }

  private PastPricesReply fetch(List<PathQuery> queries, long deadlineNanos) {
    try (LineChannel line = open(deadlineNanos)) {
      String greeting = ask(line, PathProtocol.PATHS);
      if (greeting.equals(PathProtocol.BUSY)) {
        throw busy();
      }
      if (greeting.equals(PathProtocol.LEGACY) || greeting.startsWith(PathProtocol.COMPLAINT)) {
        return Display.withoutPrices(queries);
      }
      if (!greeting.startsWith(PathProtocol.MARKET + " ")) {
        throw new IOException("its reply is not understood");
      }
      PastPricesReply.Builder reply =
          PastPricesReply.newBuilder()
              .setStartMillis(Long.parseLong(greeting.substring(PathProtocol.MARKET.length() + 1)));
      model = PathProtocol.MARKET;
      line.writeLine(
          queries.stream().map(query -> query.line() + "\n").collect(Collectors.joining()));
      for (PathQuery query : queries) {
        reply.addPrices(path(query, line.readLine(query.pointsMax() * POINT_LENGTH_MAX)));
      }
      return reply.build();
    } catch (IOException | NumberFormatException e) {
      String why = e instanceof IOException ? e.getMessage() : "its reply is not understood";
      throw Status.UNAVAILABLE
          .withDescription("no paths from the simulator at " + simulator + ": " + why)
          .withCause(e)
          .asRuntimeException();
    }
  }

  /** Accepts only points that were asked for. */
  static PastPrices path(PathQuery query, String line) throws IOException {
    String[] numbers = line.isEmpty() ? new String[0] : line.split(" ", -1);
    if (numbers.length % 2 != 0 || numbers.length > 2 * query.pointsMax()) {
      throw new IOException("a path has a wrong number of points");
    }
    PastPrices.Builder path = PastPrices.newBuilder().setSymbol(query.symbol());
    long previous = -1;
    for (int at = 0; at < numbers.length; at += 2) {
      long time = Long.parseLong(numbers[at]);
      long cents = Long.parseLong(numbers[at + 1]);
      if (time <= previous
          || time < query.fromMillis()
          || time > query.untilMillis()
          || cents < 1) {
        throw new IOException("a path has a point that was not asked for");
      }
      path.addTimesMillis(time).addPricesCents(cents);
      previous = time;
    }
    return path.build();
  }

  private static LineChannel open(long deadlineNanos) throws IOException {
    return new LineChannel(AsynchronousSocketChannel.open(), deadlineNanos);
  }

  private String ask(LineChannel line, String request) throws IOException {
    line.connect(simulator);
    line.writeLine(request);
    return line.readLine(GREETING_LENGTH_MAX);
  }

  private static RuntimeException busy() {
    return Status.RESOURCE_EXHAUSTED
        .withDescription("too many calls for paths at once")
        .asRuntimeException();
  }

  @Override
  public void close() {
    modelWatch.shutdownNow();
    threads.shutdownNow();
  }
}
