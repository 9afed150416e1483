package io.rialto.bookstore;

import com.sun.net.httpserver.HttpServer;
import io.rialto.client.cli.ClusterPlace;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.OptionFiles;
import io.rialto.client.sdk.RejectedException;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.OutsideRules;
import io.rialto.proto.trading.WatchRequest;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./rialto front-end}: a tool in a machine's jar is a verb. */
@CommandLine.Command(
    name = "front-end",
    mixinStandardHelpOptions = true,
    description = "Serves the bookstore over HTTP on the loopback interface until interrupted.")
@OutsideRules
public final class FrontEndVerb implements ToolProvider, Callable<Integer> {
  private static final int THREADS = 16;

  @Spec private CommandSpec spec;
  @ArgGroup private ClusterPlace place = new ClusterPlace();

  @Option(names = "--port", description = "The port to listen on (default: a free port).")
  private int port;

  @Option(names = "--user", paramLabel = "USER", description = "The customer (default: guest).")
  private String user = "guest";

  @Option(
      names = "--no-cache",
      description = "Disable the cache and query the nodes for every request.")
  private boolean withoutCache;

  @Override
  public String name() {
    return "front-end";
  }

  @Override
  public int run(PrintWriter out, PrintWriter error, String... arguments) {
    CommandLine line = new CommandLine(this).addMixin("machine", new MachineChoice());
    return line.setOut(out).setErr(error).execute(OptionFiles.resolve(line, arguments));
  }

  @Override
  public Integer call() throws InterruptedException {
    // Else an answer's body waits 40 ms behind its header.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    Cache cache = new Cache();
    try (RialtoClient client = RialtoClient.connect(place.options(null))) {
      HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
      server.createContext("/", new FrontEnd(client, cache, user));
      server.setExecutor(Executors.newFixedThreadPool(THREADS));
      server.start();
      spec.commandLine()
          .getOut()
          .println("front-end serving on http://127.0.0.1:" + server.getAddress().getPort());
      while (true) {
        if (!withoutCache) {
          watch(client, cache);
        }
        TimeUnit.SECONDS.sleep(1);
      }
    } catch (IOException | IllegalArgumentException e) {
      spec.commandLine().getErr().println("front-end: " + e.getMessage());
      return 1;
    }
  }

  private void watch(RialtoClient client, Cache cache) throws RejectedException {
    try {
      client.watch(WatchRequest.getDefaultInstance(), cache::told);
    } catch (RejectedException notAllowed) {
      throw notAllowed;
    } catch (IOException e) {
      cache.watchEnded();
      spec.commandLine().getErr().println("front-end: no cache for now: " + e.getMessage());
    }
  }
}
