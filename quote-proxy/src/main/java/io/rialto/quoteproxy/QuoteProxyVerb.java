package io.rialto.quoteproxy;

import io.rialto.net.OpenOption;
import io.rialto.quoteproxy.legacy.HedgeOptions;
import io.rialto.quoteproxy.legacy.SourceOptions;
import io.rialto.quoteproxy.proxy.Policy;
import io.rialto.quoteproxy.proxy.Prices;
import io.rialto.quoteproxy.proxy.ProxyOptions;
import io.rialto.quoteproxy.proxy.QuoteProxy;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "quote-proxy",
    description = {
      "Runs a quote proxy, which validates, signs and caches quotes.",
      "",
      "Fetches prices from the legacy quote server or an HTTP API, validates, timestamps and signs"
          + " them, and caches each for 60 seconds. Runs until it is stopped."
    },
    showDefaultValues = true,
    sortOptions = false)
final class QuoteProxyVerb implements Callable<Integer> {
  static final String HEALTH =
      "Serve health checks and metrics over HTTP at this address: /live and /ready"
          + " return 200 or 503, and /metrics is for Prometheus.";

  private static final Logger LOG = LoggerFactory.getLogger(QuoteProxyVerb.class);

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      defaultValue = "127.0.0.1:7300",
      description = "The gRPC address to listen on; port 0 picks a free port.")
  private Endpoint listen;

  @Option(
      names = "--source",
      paramLabel = "HOST:PORT",
      defaultValue = "127.0.0.1:4444",
      description = "The address of the legacy quote server or the simulator.")
  private Endpoint source;

  @Mixin private PriceOptions priceOptions;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      required = true,
      description = {
        "The directory for the signing key, which is created if missing, and for"
            + " quote-keys.txt,",
        "the public keys for the nodes' --quote-keys. Checked for changes every few" + " seconds."
      })
  private Path data;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      defaultValue = "proxy1",
      description = "The proxy's name, recorded in every quote and in the audit log.")
  private String name;

  @Option(
      names = "--connections",
      paramLabel = "N",
      defaultValue = "" + Limits.CONNECTIONS_DEFAULT,
      description = "Maximum number of concurrent upstream requests.")
  private int connections;

  @Option(
      names = "--hits-per-second",
      paramLabel = "N",
      defaultValue = "" + Limits.HITS_PER_SECOND_DEFAULT,
      description =
          "Maximum upstream requests per second. The legacy server returns wrong replies"
              + " above about 1000.")
  private int hitsPerSecond;

  @Option(
      names = "--hit-timeout-millis",
      paramLabel = "MS",
      defaultValue = "" + Limits.HIT_MILLIS_DEFAULT,
      description = "Timeout of one upstream request. The legacy server takes up to 4 s.")
  private long hitMillis;

  @Option(
      names = "--policy",
      paramLabel = "POLICY",
      defaultValue = "thrifty",
      description = {
        "Trades upstream requests for latency. thrifty: one request per quote;",
        "hedged: a second request when the first is slow;",
        "eager: quotes in demand are refreshed before they expire."
      })
  private Policy policy;

  @Option(
      names = "--hedge-percentile",
      paramLabel = "P",
      defaultValue = "" + Limits.HEDGE_PERCENTILE_DEFAULT,
      description =
          "For hedged: a request is slow when it takes longer than P %% of recent ones, 1"
              + " to 99.")
  private int hedgePercentile;

  @Option(
      names = "--hedge-budget-percent",
      paramLabel = "N",
      defaultValue = "" + Limits.HEDGE_BUDGET_PERCENT_DEFAULT,
      description =
          "For hedged: maximum number of second requests per 100 first requests, 0 to 100.")
  private int hedgeBudgetPercent;

  @Option(
      names = "--tls",
      paramLabel = "DIR",
      description =
          "Enable mTLS with the certificates in DIR (see rialto certs), so that only"
              + " nodes can connect.")
  private Path tls;

  @Mixin private OpenOption open;

  @Option(
      names = "--peer-hosts",
      split = ",",
      paramLabel = "HOST",
      showDefaultValue = Visibility.NEVER,
      description = "With --tls: accept only certificates for these hosts or *.DOMAIN patterns.")
  private List<String> peerHosts = List.of();

  @Option(names = "--health", paramLabel = "HOST:PORT", description = HEALTH)
  private Endpoint health;

  @Option(
      names = "--check",
      description = "Check the options and that there is a key, and exit. No request is sent.")
  private boolean onlyChecks;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help and exit.")
  private boolean isHelpAsked;

  @Override
  public Integer call() throws Exception {
    if (tls == null && !peerHosts.isEmpty()) {
      throw new IllegalArgumentException("--peer-hosts needs --tls");
    }
    if (tls == null && !listen.resolveToListen().getAddress().isLoopbackAddress()) {
      open.requireForPlainText("--listen: " + listen);
    }
    Prices prices = priceOptions.prices(data, System.getenv());
    int perSecond =
        prices
            .http()
            .map(http -> Math.min(hitsPerSecond, http.api().provider().perSecond()))
            .orElse(hitsPerSecond);
    ProxyOptions options =
        new ProxyOptions(
            listen,
            new SourceOptions(source, connections, perSecond, hitMillis),
            data,
            name,
            policy,
            new HedgeOptions(hedgePercentile, hedgeBudgetPercent),
            certificates(),
            prices);
    if (onlyChecks) {
      return 0;
    }
    QuoteProxy proxy = QuoteProxy.start(options);
    StopOnSignal.close(proxy);
    if (health != null) {
      proxy.serveHealth(health);
    }
    System.out.println("rialto-quote-proxy " + proxy.name() + " serving on " + proxy.endpoint());
    proxy.awaitTermination();
    return 0;
  }

  private Optional<NodeCertificates> certificates() throws IOException {
    if (tls == null) {
      return Optional.empty();
    }
    NodeCertificates certificates = NodeCertificates.of(new TlsFolder(tls), peerHosts);
    if (certificates.isCaShared() && peerHosts.isEmpty()) {
      LOG.warn(
          "nodes and clients share a CA, so any server certificate of that CA can ask for quotes:"
              + " list the nodes with --peer-hosts");
    }
    return Optional.of(certificates.watched(LOG::warn));
  }
}
