package io.rialto.quoteproxy.proxy;

import com.github.benmanes.caffeine.cache.Ticker;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.rialto.metrics.CertificateMetrics;
import io.rialto.metrics.ConnectionLimit;
import io.rialto.metrics.GrpcConnections;
import io.rialto.metrics.Metrics;
import io.rialto.metrics.PagePort;
import io.rialto.metrics.ProcessResources;
import io.rialto.proto.quotes.QuotesGrpc;
import io.rialto.quoteproxy.Endpoint;
import io.rialto.quoteproxy.Limits;
import io.rialto.quoteproxy.http.HttpOptions;
import io.rialto.quoteproxy.http.HttpSource;
import io.rialto.quoteproxy.legacy.HedgeOptions;
import io.rialto.quoteproxy.legacy.HitCounts;
import io.rialto.quoteproxy.legacy.SourceFront;
import io.rialto.quoteproxy.legacy.Upstream;
import io.rialto.tls.NodeCertificates;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running proxy: its parts put together, its port opened, and all of it closed again. */
public final class QuoteProxy implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(QuoteProxy.class);
  private static final int THREADS = Math.max(2, Runtime.getRuntime().availableProcessors());

  private final ProxyOptions options;
  private final ScheduledThreadPoolExecutor timer;
  private final ScheduledThreadPoolExecutor upkeep;
  private final ExecutorService callThreads;
  private final SourceFront source;
  private final Display display;
  private final CallCounts calls = new CallCounts();
  private final HealthStatusManager health = new HealthStatusManager();
  private final ConnectionLimit connections =
      new ConnectionLimit(
          "client",
          ProcessResources.current()
              .clientConnections(Limits.CLIENT_CONNECTIONS_MAX, GrpcConnections.HEAP_BYTES_EACH));
  private final Server server;

  /** Starts a proxy by this machine's clock. */
  public static QuoteProxy start(ProxyOptions options)
      throws IOException, GeneralSecurityException {
    QuoteProxy proxy = start(options, Clock.systemUTC(), Ticker.systemTicker());
    proxy.startDisplay();
    return proxy;
  }

  /**
   * Starts a proxy without {@link #startDisplay}; its port is open when this returns.
   *
   * @param clock stamps the quotes
   * @param ticker ages the cache and all else that takes its time, whatever happens to the clock
   */
  static QuoteProxy start(ProxyOptions options, Clock clock, Ticker ticker)
      throws IOException, GeneralSecurityException {
    KeyWatch keys = KeyWatch.open(new KeyDirectory(options.dataDirectory()));
    QuoteProxy proxy = new QuoteProxy(options, keys, clock, ticker);
    try {
      proxy.server.start();
    } catch (IOException e) {
      proxy.close();
      throw new IOException("cannot listen on " + options.listen() + ": " + e.getMessage(), e);
    }
    proxy.health.setStatus(QuotesGrpc.SERVICE_NAME, ServingStatus.SERVING);
    LOG.info(
        "{} asks {}, is {} and signs with key {}",
        options.name(),
        options
            .prices()
            .http()
            .map(http -> http.api().request().host())
            .orElse(options.source().endpoint().toString()),
        options.policy(),
        keys.ring().signing().keyId());
    return proxy;
  }

  private QuoteProxy(ProxyOptions options, KeyWatch keys, Clock clock, Ticker ticker)
      throws IOException {
    this.options = options;
    this.timer = new ScheduledThreadPoolExecutor(1, daemons("quote-timer"));
    timer.setRemoveOnCancelPolicy(true);
    this.upkeep = new ScheduledThreadPoolExecutor(1, daemons("quote-upkeep"));
    this.callThreads = Executors.newFixedThreadPool(THREADS, daemons("quote-call"));
    Optional<HedgeOptions> hedging =
        options.policy() == Policy.HEDGED ? Optional.of(options.hedges()) : Optional.empty();
    Upstream upstream = upstream(clock);
    this.source = new SourceFront(upstream, options.source(), hedging, timer, ticker::read);
    this.display = display(upstream);
    Supplier<QuoteCache> caches =
        () -> new QuoteCache(clock, ticker, keyId -> keys.ring().publishes(keyId));
    QuoteCache cache = caches.get();
    HotSymbols hot = new HotSymbols(ticker);
    Function<QuoteCache, QuoteLookup> lookupOf =
        own ->
            new QuoteLookup(
                own,
                new FailureCache(ticker, source.metered().isPresent()),
                source,
                new QuoteSigner(options.name(), () -> keys.ring().signing()),
                callThreads,
                clock,
                calls);
    QuoteLookup lookup = lookupOf.apply(cache);
    Lookups lookups =
        new Lookups(lookup, lookupOf.apply(caches.get()), lookupOf.apply(caches.get()));
    ProxyFigures figures =
        new ProxyFigures(
            options.name(),
            options.prices().name(),
            options.policy(),
            keys::ring,
            source,
            display,
            calls,
            clock);
    ServerCredentials credentials =
        options
            .certificates()
            .map(NodeCertificates::forNodes)
            .orElseGet(InsecureServerCredentials::create);
    this.server =
        GrpcConnections.limit(
                NettyServerBuilder.forAddress(options.listen().resolveToListen(), credentials),
                connections)
            .executor(callThreads)
            .maxInboundMessageSize(Limits.GRPC_REQUEST_BYTES_MAX)
            .maxConcurrentCallsPerConnection(Limits.CALLS_PER_CONNECTION_MAX)
            .permitKeepAliveTime(Limits.KEEP_ALIVE_SECONDS_MIN, TimeUnit.SECONDS)
            .addService(new QuotesService(lookups, hot, clock, figures))
            .addService(health.getHealthService())
            .addService(ProtoReflectionServiceV1.newInstance())
            .build();
    repeat(keys::look, Limits.KEYS_LOOK_MILLIS);
    if (options.policy() == Policy.EAGER) {
      repeat(new Refresher(cache, hot, lookup)::look, Limits.REFRESH_LOOK_MILLIS);
    }
  }

  private Upstream upstream(Clock clock) throws IOException {
    Optional<HttpOptions> http = options.prices().http();
    return http.isPresent()
        ? new HttpSource(http.get(), options.dataDirectory(), options.source().hitMillis(), clock)
        : Upstream.legacy(options.source(), options.prices().isSimulator(), timer);
  }

  private Display display(Upstream upstream) {
    if (upstream instanceof HttpSource provider) {
      return new ProviderDisplay(provider, daemons("quote-listings"));
    }
    return options.prices().isSimulator()
        ? new SimulatorPaths(options.source().endpoint(), daemons("quote-path"))
        : Display.NOTHING;
  }

  /** From now on, the proxy asks its source for more than quotes. */
  void startDisplay() {
    display.start();
  }

  private void repeat(Runnable look, long pauseMillis) {
    upkeep.scheduleWithFixedDelay(look, pauseMillis, pauseMillis, TimeUnit.MILLISECONDS);
  }

  private static ThreadFactory daemons(String name) {
    AtomicInteger number = new AtomicInteger();
    return work -> {
      Thread thread = new Thread(work, name + "-" + number.incrementAndGet());
      thread.setDaemon(true);
      return thread;
    };
  }

  public String name() {
    return options.name();
  }

  /** Where this proxy listens, with its real port. */
  public Endpoint endpoint() {
    return options.listen().withPort(server.getPort());
  }

  /**
   * Also serves {@code /live}, {@code /ready} and {@code /metrics} over plain HTTP, until the
   * process ends.
   *
   * @return the port that was bound
   * @throws IOException if the address cannot be bound
   */
  public int serveHealth(Endpoint listen) throws IOException {
    Metrics metrics = new Metrics().with(new ProxyMetrics(source, calls)).with(connections);
    options
        .certificates()
        .ifPresent(own -> metrics.with(new CertificateMetrics(own::end, own::isReloadFailed)));
    PagePort port =
        PagePort.of(
            listen.resolveToListen(),
            () -> server.isShutdown() ? List.of("stopping") : List.of(),
            metrics);
    LOG.info("health at http://{}/live, /ready and /metrics", listen.withPort(port.port()));
    return port.port();
  }

  /** Returns when the proxy has been closed. */
  public void awaitTermination() throws InterruptedException {
    server.awaitTermination();
  }

  /** Takes no more calls, gives those under way a few seconds, and ends. */
  @Override
  public void close() throws IOException {
    health.enterTerminalState();
    server.shutdown();
    try {
      if (!server.awaitTermination(Limits.DRAIN_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
        server.shutdownNow();
        server.awaitTermination(Limits.DRAIN_MILLIS_MAX, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      server.shutdownNow();
      Thread.currentThread().interrupt();
    }
    upkeep.shutdownNow();
    display.close();
    source.close();
    timer.shutdownNow();
    callThreads.shutdown();
    HitCounts hits = source.counts();
    LOG.info(
        "{} stops after {} upstream requests ({} hedged, {} replies refused, {} without reply),"
            + " {} answers from the cache, {} calls that shared a request, {} refreshes",
        options.name(),
        hits.hits(),
        hits.hedges(),
        hits.refused(),
        hits.failed(),
        calls.cacheHits(),
        calls.joined(),
        calls.refreshesBegun());
  }
}
