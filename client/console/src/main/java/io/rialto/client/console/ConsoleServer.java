package io.rialto.client.console;

import io.rialto.client.cli.JarSchema;
import io.rialto.client.console.access.AccessCalls;
import io.rialto.client.console.access.ClassCalls;
import io.rialto.client.console.access.InvitationCalls;
import io.rialto.client.console.access.KnownBrowsers;
import io.rialto.client.console.access.RosterCalls;
import io.rialto.client.console.access.SetupCall;
import io.rialto.client.console.access.UserCalls;
import io.rialto.client.console.access.Visitors;
import io.rialto.client.console.api.Api;
import io.rialto.client.console.api.ServedSchemas;
import io.rialto.client.console.api.ServiceForms;
import io.rialto.client.console.machines.AgentScript;
import io.rialto.client.console.machines.MachineDesk;
import io.rialto.client.console.machines.MachineKeys;
import io.rialto.client.console.machines.MachineReports;
import io.rialto.client.console.operate.OrderCalls;
import io.rialto.client.console.operate.Playground;
import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.ops.Refusals;
import io.rialto.client.console.policy.PolicyFilter;
import io.rialto.client.console.policy.ThreadChoice;
import io.rialto.client.console.trade.AccountFeed;
import io.rialto.client.console.trade.AccountPoll;
import io.rialto.client.console.trade.AuditLogFile;
import io.rialto.client.console.trade.RankingCsvCall;
import io.rialto.client.console.trade.TradeCalls;
import io.rialto.client.console.view.ClusterView;
import io.rialto.client.console.view.History;
import io.rialto.client.console.view.NodePoller;
import io.rialto.client.console.view.NodeView;
import io.rialto.client.console.web.ApiErrorHandler;
import io.rialto.client.console.web.GracefulStop;
import io.rialto.client.console.web.LogInCookie;
import io.rialto.client.console.web.OriginGuard;
import io.rialto.client.console.web.PageCalls;
import io.rialto.client.console.web.PageCalls.Answer;
import io.rialto.client.console.web.PageCalls.Call;
import io.rialto.client.console.web.PageCalls.Question;
import io.rialto.client.console.web.PageFiles;
import io.rialto.client.console.web.Query;
import io.rialto.client.console.web.Router;
import io.rialto.client.console.web.Viewers;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.ReadPreference;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.plugin.Contract;
import io.rialto.metrics.ConnectionLimit;
import io.rialto.metrics.ProcessResources;
import io.rialto.proto.access.Role;
import io.rialto.tls.ConsoleCertificate;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.server.handler.ContextHandler;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;
import org.eclipse.jetty.websocket.server.ServerUpgradeResponse;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The console's web server: the page, what it shows, live, and what it asks for. Jetty's core does
 * it, without servlets: HTTP and WebSockets on a handful of threads.
 */
public final class ConsoleServer implements AutoCloseable {

  private final ConsoleOptions options;
  private final Server server;
  private final ServerConnector connector;
  private final ConnectionLimit connections =
      new ConnectionLimit(
          "client",
          ProcessResources.current()
              .clientConnections(
                  ConsoleLimits.CLIENT_CONNECTIONS_MAX, ConsoleLimits.CONNECTION_HEAP_BYTES));
  private final RialtoClient nodes;
  private final NodePoller poller;
  private final Visitors visitors;
  private final AccessCalls access;
  private final Playground playground;
  private final LogInCookie cookie;
  private final MachineReports reports;
  private final ServedSchemas schemas;
  private final History history = new History();
  private final Viewers viewers = new Viewers();
  private final Refusals refusals = new Refusals();
  private final Broadcast broadcast;
  private final ServerWebSocketContainer sockets;
  private final Router router;
  private final Api api;
  private final GracefulStop gracefulStop;
  private final Optional<ConsoleCertificate> certificate;

  /**
   * Serves at once.
   *
   * @param cluster how the nodes are reached, or one of them; without a log-in: the console has no
   *     rights of its own
   * @throws IOException if the port cannot be had, or the certificate cannot be used
   */
  public ConsoleServer(ClientOptions cluster, ConsoleOptions options) throws IOException {
    this(cluster, options, Optional.empty());
  }

  /** The same, and the HTTP API serves these methods unless the nodes name a jar. */
  public ConsoleServer(ClientOptions cluster, ConsoleOptions options, Optional<Contract> machine)
      throws IOException {
    this(
        cluster,
        ReadPreference.VOTERS,
        options,
        machine.map(contract -> new JarSchema("", contract, 0)));
  }

  ConsoleServer(
      ClientOptions cluster, ReadPreference reads, ConsoleOptions options, Optional<JarSchema> file)
      throws IOException {
    this.options = options;
    MachineKeys keys = MachineKeys.of(options.machineKeys());
    nodes = RialtoClient.connectFailFast(cluster);
    visitors = new Visitors(cluster, reads);
    access =
        new AccessCalls(
            visitors,
            options.authenticationMarker(cluster.endpoints()),
            options.needsAuthentication(),
            refusals,
            knownBrowsers(keys));
    schemas = new ServedSchemas(nodes, cluster.endpoints(), file);
    api = new Api(cluster, reads, access, schemas);
    playground = new Playground(visitors, options.helper(), this::tell);
    MachineDesk machines = new MachineDesk();
    broadcast = new Broadcast(options, access, schemas, playground, machines, viewers, history);
    poller = new NodePoller(nodes, cluster.endpoints(), this::beat);
    cookie = new LogInCookie(() -> broadcast.latest().clusterId(), options.isReachedByTls());
    certificate =
        Optional.ofNullable(
            options.certificate() == null
                ? null
                : new ConsoleCertificate(new TlsFolder(options.certificate())));
    reports =
        new MachineReports(
            machines,
            keys,
            new AgentScript(
                () ->
                    options.proxy().isUsed()
                        ? ""
                        : certificate.map(ConsoleCertificate::pin).orElse("")),
            options.proxy().publicUrl(),
            options.others());
    QueuedThreadPool threads = new QueuedThreadPool(ConsoleLimits.THREADS_MAX, 1);
    threads.setName("rialto-console");
    threads.setDaemon(true);
    server = new Server(threads);
    connector = new ServerConnector(server, 1, 1, protocols());
    connector.getSelectorManager().addEventListener(new ConnectionGate(connections));
    // With the default of 50, a burst's other callers would wait for their SYN to be sent again.
    connector.setAcceptQueueSize(ConsoleLimits.CLIENT_CONNECTIONS_MAX);
    connector.setHost(options.listen().getHostString());
    connector.setPort(options.listen().getPort());
    connector.setIdleTimeout(TimeUnit.SECONDS.toMillis(options.http().idleSeconds()));
    server.setErrorHandler(new ApiErrorHandler());
    server.addConnector(connector);
    ContextHandler context = new ContextHandler("/");
    sockets = ServerWebSocketContainer.ensure(server, context);
    router = new Router(routes());
    context.setHandler(
        new PolicyFilter(
            router,
            new RequestCredentials(access, cookie, reports, api),
            sockets,
            refusals,
            schemas::custom));
    gracefulStop = new GracefulStop(context);
    server.setHandler(new ThreadChoice(new OriginGuard(options, refusals, gracefulStop)));
    start();
  }

  private void beat(ClusterView cluster) {
    if (access.isSuspended()) {
      sockets.getOpenSessions().forEach(ConsoleServer::suspend);
    }
    schemas.observe(
        cluster.nodes().stream()
            .filter(NodeView::answers)
            .collect(Collectors.toMap(NodeView::endpoint, NodeView::latest, (one, same) -> one)));
    broadcast.beat(cluster);
    if (cluster.nodes().stream().anyMatch(NodeView::answers)) {
      cookie.nameIsKnown();
    }
  }

  private static void suspend(Session page) {
    page.close(StatusCode.TRY_AGAIN_LATER, "authentication is disabled", Callback.NOOP);
  }

  /** The consoles of several clusters on one host share the secret. */
  private KnownBrowsers knownBrowsers(MachineKeys keys) {
    return new KnownBrowsers(
        text -> keys.signature("device", broadcast.latest().clusterId() + " " + text));
  }

  private ConnectionFactory[] protocols() throws IOException {
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    http.setIdleTimeout(ConsoleLimits.STALL_MILLIS_MAX);
    // Jetty's cache is per connection, and too large for a thousand event streams.
    http.setHeaderCacheSize(0);
    // For /quotes/BTC%2FUSD. Routes are matched with the slash still encoded.
    http.setUriCompliance(
        UriCompliance.DEFAULT.with("symbols", UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR));
    HttpConnectionFactory plain = new HttpConnectionFactory(http);
    if (certificate.isEmpty()) {
      return new ConnectionFactory[] {plain};
    }
    // An ingress passes on a public name that the certificate lacks. AllowedHosts judges names.
    http.addCustomizer(new SecureRequestCustomizer(false));
    SslContextFactory.Server tls = new SslContextFactory.Server();
    tls.setSslContext(certificate.get().context());
    return new ConnectionFactory[] {new SslConnectionFactory(tls, plain.getProtocol()), plain};
  }

  private Map<String, Request.Handler> routes() throws IOException {
    Map<String, Request.Handler> routes = new HashMap<>(new PageFiles().routes());
    routes.putAll(new PageCalls(calls(), cookie).routes());
    routes.putAll(reports.routes());
    routes.putAll(api.routes(() -> gracefulStop.isDraining() || access.isSuspended()));
    routes.putAll(api.exports("/", cookie::token));
    routes.put("/forms.json", new ServiceForms(schemas));
    routes.put("/audit-log.xml", new AuditLogFile(visitors, cookie));
    routes.put("/live", socket(sockets, this::viewer));
    routes.put(
        "/account",
        socket(
            sockets,
            request ->
                new AccountFeed(visitors, cookie.token(request), Query.text(request, "user"))));
    return routes;
  }

  private Map<String, Call> calls() {
    Map<String, Call> calls = new HashMap<>(access.all());
    calls.putAll(new InvitationCalls(visitors, options.proxy().publicUrl()).all());
    calls.putAll(new UserCalls(visitors).all());
    calls.putAll(new ClassCalls(visitors).all());
    calls.putAll(new RosterCalls(visitors, options.proxy().publicUrl()).all());
    calls.putAll(new TradeCalls(visitors).all());
    calls.putAll(new OrderCalls(visitors, broadcast::latest).all());
    calls.putAll(playground.all());
    calls.put("method", api.pageCall());
    calls.put("ranking-csv", new RankingCsvCall(visitors));
    calls.put("setup", new SetupCall(visitors));
    calls.put("live", this::live);
    calls.put("account", new AccountPoll(visitors));
    calls.put("history", this::history);
    calls.put("invite", this::invite);
    return calls;
  }

  /**
   * What {@code /live} sends, for a page without a WebSocket. It must answer while no node does.
   */
  private CompletableFuture<Answer> live(Question question) {
    CompletableFuture<Boolean> rights =
        viewers.hasMachines()
            ? maySeeMachines(question.token())
            : CompletableFuture.completedFuture(false);
    long after = question.body().path("after").asLong(0);
    return rights
        .completeOnTimeout(false, ConsoleLimits.BEAT_MILLIS, TimeUnit.MILLISECONDS)
        .thenApply(seesMachines -> Answer.ofRead(viewers.poll(after, seesMachines)));
  }

  /** A figure's last hour, or its last day. */
  private CompletableFuture<Answer> history(Question question) {
    return maySeeMachines(question.token())
        .thenApply(
            seesAll ->
                Answer.ofRead(
                    history.read(
                        question.text("figure"),
                        question.flag("isDay"),
                        System.currentTimeMillis(),
                        whose ->
                            seesAll || whose.isEmpty() || broadcast.latest().node(whose) != null)));
  }

  /** The line that adds a machine. */
  private CompletableFuture<Answer> invite(Question question) {
    String line = reports.invite(question.text("address"));
    return CompletableFuture.completedFuture(
        Answer.of(JsonNodeFactory.instance.objectNode().put("line", line)));
  }

  private static Request.Handler socket(
      ServerWebSocketContainer sockets, Function<Request, Session.Listener> listener) {
    return (request, response, callback) ->
        sockets.upgrade(
            (upgrade, accepted, done) -> {
              doNotCompress(accepted);
              return listener.apply(request);
            },
            request,
            response,
            callback);
  }

  private Viewers.Viewer viewer(Request request) {
    String token = cookie.token(request);
    // Sockets that close at once must not pile up questions to the nodes.
    CompletableFuture<Boolean> rights = maySeeMachines(token);
    PolicyFilter.countUntil(rights, request);
    return viewers.new Viewer(rights, () -> maySeeMachines(token));
  }

  /** While no node tells, they are not shown. */
  private CompletableFuture<Boolean> maySeeMachines(String token) {
    try {
      return access.isAtLeast(Role.VIEWER, token).exceptionally(unknown -> false);
    } catch (RejectedExecutionException busy) {
      return CompletableFuture.completedFuture(false);
    }
  }

  /** What is packed for each viewer costs more than it spares on one computer. */
  private static void doNotCompress(ServerUpgradeResponse response) {
    response.setExtensions(List.of());
  }

  private void start() throws IOException {
    try {
      server.start();
    } catch (IOException taken) {
      close();
      throw new IOException(
          taken.getMessage()
              + (taken.getCause() == null ? "" : ": " + taken.getCause().getMessage())
              + "; choose another --port",
          taken);
    } catch (Exception failure) {
      close();
      throw new IOException("the console's server did not start", failure);
    }
    poller.start();
  }

  /** Where the page is. */
  public String address() {
    return options.scheme()
        + "://"
        + options.listen().getHostString()
        + ":"
        + connector.getLocalPort()
        + "/";
  }

  /** Has all pages say something under what happened, within a second. Any thread. */
  public void tell(String text) {
    broadcast.tell(text);
  }

  /** All paths that it serves. */
  public Set<String> paths() {
    return router.paths();
  }

  /** Losing the nodes later is no reason: all gateways would leave the load balancer together. */
  List<String> unreadyReasons() {
    if (gracefulStop.isDraining()) {
      return List.of("stopping");
    }
    return poller.hasReachedANode() ? List.of() : List.of("no node has answered yet");
  }

  /** Empty without TLS. */
  public Optional<ConsoleCertificate> certificate() {
    return certificate;
  }

  ConnectionLimit connections() {
    return connections;
  }

  Api api() {
    return api;
  }

  GracefulStop gracefulStop() {
    return gracefulStop;
  }

  public Refusals refusals() {
    return refusals;
  }

  /** How many pages are open now. */
  public int viewers() {
    return viewers.count();
  }

  @Override
  public void close() {
    poller.close();
    try {
      server.stop();
    } catch (Exception failure) {
      throw new IllegalStateException("the console's server did not stop", failure);
    } finally {
      api.close();
      visitors.close();
      nodes.close();
    }
  }
}
