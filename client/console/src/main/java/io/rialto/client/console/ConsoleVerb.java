package io.rialto.client.console;

import io.rialto.client.cli.ClusterPlace;
import io.rialto.client.cli.Home;
import io.rialto.client.cli.IgnoresClusterVariables;
import io.rialto.client.cli.JarSchema;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.console.access.AccessCalls;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.ops.HttpOptions;
import io.rialto.client.console.ops.NativeMemory;
import io.rialto.client.console.ops.ReverseProxy;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.ReadPreference;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.metrics.CertificateMetrics;
import io.rialto.metrics.Metrics;
import io.rialto.metrics.PagePort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code console}: runs until it is interrupted. */
@Command(
    name = "console",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Serves the web console for monitoring and trading, and the HTTP API. The console shows the leader,"
          + " unavailable nodes and how to repair them, command latency, and the resource"
          + " usage of each host.",
      "By default only browsers on this host can connect. Remote access with --listen"
          + " requires a certificate and a cluster with authentication enabled. The console"
          + " runs until interrupted, even while nodes are down."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"2:the console could not start, for any reason", "3:it ran out of memory"},
    footer =
        """

        docs/operating/security.md shows how to publish a console. On a host that also runs a \
        node, start it with nice. Unless it has --open, a console beyond loopback or with \
        --public-url needs HTTPS and authentication. If authentication is disabled later, it ends \
        its event streams within about a second, and answers 503 until access enable. Any other \
        console then treats every visitor as an administrator.

        Failover: With --others, an open page moves to another console whose certificate the \
        browser trusts. Under another host name, the user has to log in again. Without a quorum, \
        visitors who are logged in can still read accounts. A page whose WebSocket fails, or is \
        silent for four seconds, polls every second instead. That is reported for iPhones with a \
        self-signed certificate.

        Host names: The console answers 421 unless it allows the name in the URL. It always \
        allows localhost, 127.0.0.1, [::1] and the hosts in --listen, --public-url and \
        --allowed-hosts. Beyond loopback, it also allows IP addresses, names without a dot and \
        the hosts in --others. There, with --certificate and without --allowed-hosts, it allows \
        every name, since the browser checks it against the certificate.

        Reverse proxies: Pass --public-url even if the console is at the root path. Only \
        X-Forwarded-For is used, and a visitor inside a range of --trusted-proxies can claim any \
        address, so keep it narrow. If the proxy is on another host, add --listen and \
        --certificate, and let it connect with HTTPS. That certificate does not need the public \
        name.

        Failed logins: An address may fail 5 times in a row for one account, and then once a \
        minute. For all accounts together, it may fail 60 times, and then once in two seconds. \
        Since a school has one address, a browser that has logged in to an account in the last \
        180 days keeps a device token, which is signed with the secret of --machine-keys and logs \
        nobody in by itself. Such browsers share 5 further attempts for the account, and then one \
        a minute. The nodes see only the console's address, so from an account's fourth failure \
        on, each failure can delay all logins to that account through this console by up to ten \
        seconds.

        Monitored hosts: The console can show the load of other Linux hosts to viewers and higher \
        roles. As an operator, click "Add a host", and run the command that it shows on that \
        host, which needs sh, awk and curl. The command is valid for ten minutes and five hosts. \
        It starts an agent that reports every second and accepts no commands. To install that as \
        a systemd user service, end the command with "| sh -s -- --install", and run loginctl \
        enable-linger. A silent host is forgotten after a day, or when a new agent uses its name.

        An agent's key expires after 365 days. To revoke it, take its id from the tooltip of the \
        host's name, and add it as a line to machine-keys.revoked, beside the file of \
        --machine-keys, on every console. Without a reverse proxy, an agent pins the console's \
        public key, so add the hosts again when that changes. Behind one, the host must trust the \
        proxy's certificate; set CURL_CA_BUNDLE for a private CA.\
        """)
@IgnoresClusterVariables
public final class ConsoleVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "7400",
      description = "The port to listen on; 0 picks a free port (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(
      names = "--listen",
      paramLabel = "HOST",
      defaultValue = "127.0.0.1",
      description = "The address to listen on (default: ${DEFAULT-VALUE}).")
  private String host;

  @Option(
      names = "--certificate",
      paramLabel = "DIR",
      description =
          "The directory that contains console.crt and console.key. Create them with"
              + " ./rialto certs DIR --console HOST.")
  private Path certificate;

  @Option(
      names = "--open",
      description =
          "Allow remote browsers even though authentication is disabled and anyone can do"
              + " anything. The console shows a warning. Without it, a published console answers"
              + " 503 while authentication is disabled.")
  private boolean isOpen;

  @Option(
      names = "--allowed-hosts",
      paramLabel = "NAME",
      split = ",",
      splitSynopsisLabel = ",",
      description =
          "Additional host names under which browsers may request the console. Other names"
              + " are refused, to prevent DNS rebinding.")
  private List<String> allowedHosts = List.of();

  @Option(
      names = "--public-url",
      paramLabel = "URL",
      description =
          "The address under which browsers reach the console through a reverse proxy, such"
              + " as https://example.com/rialto. The proxy must remove the path.")
  private String publicUrl = "";

  @Option(
      names = "--trusted-proxies",
      paramLabel = "IP[/BITS]",
      split = ",",
      splitSynopsisLabel = ",",
      description =
          "The reverse proxies whose X-Forwarded-For header names the visitor, for limits"
              + " per address: addresses, or ranges such as 10.0.0.0/8. Others' headers are ignored.")
  private List<String> trustedProxies = List.of();

  @Option(
      names = "--others",
      paramLabel = "URL",
      split = ",",
      splitSynopsisLabel = ",",
      description =
          "The cluster's other consoles, as https://HOST:PORT. Open pages fail over to them"
              + " if this console stops.")
  private List<String> others = List.of();

  @Option(
      names = "--environment",
      paramLabel = "NAME",
      defaultValue = "",
      description =
          "A label for the cluster, such as production, which the console shows in colour.")
  private String environment;

  @Option(
      names = "--machine-keys",
      paramLabel = "FILE",
      description =
          "The secret with which consoles authenticate reporting hosts; created if it does"
              + " not exist. Use the same secret for all consoles of a cluster (default:"
              + " ~/.rialto/machine-keys).")
  private Path machineKeys = Home.folder().resolve("machine-keys");

  @Option(
      names = "--health",
      paramLabel = "HOST:PORT",
      description =
          "Serve health checks and metrics over HTTP at this address, without"
              + " authentication: /live and /ready return 200 or 503, and /metrics is for"
              + " Prometheus.")
  private String health;

  @Option(names = "--read-replicas", description = "Spread reads over the cluster's read replicas.")
  private boolean readsFromReplicas;

  @Option(
      names = "--drain-seconds",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "After SIGTERM, keep serving for so long while /ready fails, so that a load balancer"
              + " can notice (default: ${DEFAULT-VALUE}). Requests in flight always finish.")
  private int drainSeconds;

  @Option(
      names = "--idle-seconds",
      paramLabel = "N",
      description =
          "Close a connection after so long without a request. Choose more than the load"
              + " balancer's idle timeout (default: ${DEFAULT-VALUE}).")
  private int idleSeconds = HttpOptions.DEFAULT.idleSeconds();

  @Option(
      names = "--api-origins",
      paramLabel = "URL",
      split = ",",
      splitSynopsisLabel = ",",
      description =
          "The origins of web applications that may call the HTTP API from a browser (CORS),"
              + " such as https://app.example.com.")
  private List<String> apiOrigins = List.of();

  @Mixin private MachineChoice machine = new MachineChoice();

  @Option(names = "--helper", paramLabel = "FILE", hidden = true)
  private Path helper;

  @ArgGroup(exclusive = true)
  private ClusterPlace place = new ClusterPlace();

  @Override
  public Integer call() throws InterruptedException {
    try {
      ConsoleOptions options =
          new ConsoleOptions(
              new InetSocketAddress(host, port),
              certificate,
              isOpen,
              others.stream().map(other -> other.replaceFirst("/+$", "")).toList(),
              environment,
              helper,
              machineKeys,
              allowedHosts,
              ReverseProxy.of(publicUrl, trustedProxies),
              new HttpOptions(apiOrigins, idleSeconds));
      if (options.listen().isUnresolved()) {
        return complain("there is no address " + host);
      }
      if (options.isOnLoopback() && !host.matches("localhost|127[.].*|::1")) {
        return complain(
            host + " is this computer's own loopback: name the address that others reach");
      }
      if (drainSeconds < 0) {
        return complain("--drain-seconds must be 0 or more");
      }
      NativeMemory.limitThreads();
      NativeMemory.shortage().ifPresent(LoggerFactory.getLogger(ConsoleVerb.class)::warn);
      ClientOptions cluster = place.options();
      ReadPreference reads =
          readsFromReplicas ? ReadPreference.READ_REPLICAS : ReadPreference.VOTERS;
      if (options.needsAuthentication()) {
        requireLocks(cluster, options);
      }
      try (ConsoleServer server = new ConsoleServer(cluster, reads, options, jarFile())) {
        try {
          Runtime.getRuntime().addShutdownHook(new Thread(() -> drain(server), "rialto-drain"));
        } catch (IllegalStateException stoppedWhileStarting) {
          return ExitCode.OK;
        }
        server.certificate().ifPresent(own -> own.watch(this::complain));
        if (health != null) {
          serveHealth(server);
        }
        spec.commandLine()
            .getOut()
            .println(
                options.proxy().isUsed()
                    ? options.proxy().publicUrl() + "/ through " + server.address()
                    : server.address());
        spec.commandLine().getOut().flush();
        new CountDownLatch(1).await();
        return ExitCode.OK;
      }
    } catch (IOException | IllegalArgumentException fault) {
      return complain(fault.getMessage());
    }
  }

  /** The nodes serve the schema, so only a jar that was named must load. */
  private Optional<JarSchema> jarFile() throws IOException {
    try {
      return (machine.jar().isPresent() ? machine.jar() : place.machine().map(MachineJar::load))
          .map(JarSchema::of);
    } catch (IllegalArgumentException fault) {
      complain("the HTTP API takes the schema from the nodes: " + fault.getMessage());
      return Optional.empty();
    }
  }

  private void drain(ConsoleServer server) {
    try {
      server.gracefulStop().drain(Duration.ofSeconds(drainSeconds));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Until the process ends. */
  private void serveHealth(ConsoleServer server) throws IOException {
    URI address = URI.create("http://" + health);
    if (address.getHost() == null || address.getPort() < 0) {
      throw new IllegalArgumentException("--health: '" + health + "' is not HOST:PORT");
    }
    Metrics metrics = new Metrics().with(new ConsoleMetrics(server));
    server
        .certificate()
        .ifPresent(own -> metrics.with(new CertificateMetrics(own::end, own::isReloadFailed)));
    PagePort.of(
        new InetSocketAddress(address.getHost(), address.getPort()),
        server::unreadyReasons,
        metrics);
  }

  /** Beyond this computer: nobody on the way listens, and nobody acts without a log-in. */
  private void requireLocks(ClientOptions cluster, ConsoleOptions options) throws IOException {
    if (options.proxy().isUsed() && !options.proxy().endsTls()) {
      throw new IOException(
          "passwords would travel in plain text: use an https --public-url, or --open");
    }
    if (certificate == null && !options.isOnLoopback()) {
      throw new IOException(
          "other computers' browsers need --certificate: ./rialto certs DIR --console "
              + host
              + " makes one");
    }
    try (AccessClient client = AccessClient.connectFailFast(cluster)) {
      if (!AccessCalls.whoIs(client).getIsClosed()) {
        throw new IOException(
            "anybody who opens the page could do everything: ./rialto access enable first, or --open");
      }
    }
  }

  private int complain(String why) {
    spec.commandLine().getErr().println("console: " + why);
    spec.commandLine().getErr().flush();
    return ExitCode.USAGE;
  }
}
