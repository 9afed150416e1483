package io.rialto.admin.helper;

import io.rialto.admin.cluster.ConsoleListener;
import io.rialto.admin.cluster.HealthPorts;
import io.rialto.admin.cluster.Launch;
import io.rialto.admin.cluster.Ports;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.ConsoleUrl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Starts a cluster's console, and starts it again when it dies. */
final class ConsoleKeeper {

  /** One that dies sooner will not live longer the next time. */
  private static final long LIFE_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);

  private static final int EARLY_DEATHS_MAX = 3;

  /** The exit code after SIGTERM, as from a restart, which may come at any time. */
  private static final int TERMINATED = 143;

  private final Path directory;
  private final Programs programs;
  private final Optional<ConsoleListener> listener;
  private final int port;
  private final boolean prefersC1;

  /** Guarded by this. */
  private Process console;

  private boolean isOver;

  ConsoleKeeper(Path directory, Programs programs) throws IOException {
    this.directory = directory;
    this.programs = programs;
    this.prefersC1 = ProcessCluster.open(directory, programs, line -> {}).prefersC1();
    this.listener = ConsoleListener.saved(directory);
    this.port =
        Ports.keepsConsolePort(directory)
            ? Ports.forConsole(directory.resolve(Ports.CONSOLE_FILE))
            : Ports.forConsole();
  }

  String address() {
    return listener.map(at -> "https://" + at.host()).orElse("http://127.0.0.1") + ":" + port + "/";
  }

  /**
   * Keeps it running until {@link #end}.
   *
   * @param onStart told the id of each of its processes
   */
  void keep(LongConsumer onStart) throws IOException, InterruptedException {
    for (int earlyDeaths = 0; earlyDeaths < EARLY_DEATHS_MAX; ) {
      long startedNanos = System.nanoTime();
      Process started;
      synchronized (this) {
        if (isOver) {
          return;
        }
        started = start();
        console = started;
      }
      onStart.accept(started.pid());
      boolean hasFailed = started.waitFor() != TERMINATED;
      earlyDeaths =
          hasFailed && System.nanoTime() - startedNanos < LIFE_NANOS_MIN ? earlyDeaths + 1 : 0;
    }
    System.err.println("helper: the console dies at once; console.log says why");
  }

  private Process start() throws IOException {
    List<String> command = programs.console(prefersC1);
    command.addAll(
        List.of(
            "--cluster",
            directory.toString(),
            "--port",
            Integer.toString(port),
            "--helper",
            directory.resolve(HelperFile.NAME).toString()));
    command.addAll(
        new HealthPorts(directory).options(Companions.CONSOLE, ClusterFile.load(directory)));
    ConsoleUrl.saved(directory)
        .ifPresent(
            url -> command.addAll(List.of("--public-url", url, "--trusted-proxies", "127.0.0.1")));
    listener.ifPresent(
        at ->
            command.addAll(
                List.of(
                    "--listen",
                    at.host(),
                    "--certificate",
                    at.certificateIn(directory).toString())));
    Path log = directory.resolve("console.log").toAbsolutePath();
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().put(Launch.LOG_FILE, log.toString());
    return builder.start();
  }

  synchronized void end() {
    isOver = true;
    if (console != null) {
      console.destroy();
    }
  }
}
