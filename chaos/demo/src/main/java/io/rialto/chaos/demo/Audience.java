package io.rialto.chaos.demo;

import io.rialto.admin.cluster.Ports;
import io.rialto.chaos.terminal.ProgressScreen;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.Home;
import io.rialto.client.console.ConsoleServer;
import io.rialto.client.console.ops.ConsoleOptions;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Those who follow a demo in their browsers: a console of its own, for as long as it lasts. What
 * the terminal is told, the page says, too.
 */
final class Audience implements ProgressScreen, AutoCloseable {

  /** The demo does not wait longer for the first to look. */
  private static final long WAIT_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);

  private static final long LOOK_MILLIS = 200;

  /** Pages hear of something within a second. */
  private static final long LAST_WORD_MILLIS = 2_000;

  private final ProgressScreen screen;
  private final ConsoleServer console;

  private Audience(ProgressScreen screen, ConsoleServer console) {
    this.screen = screen;
    this.console = console;
  }

  /** Opens the page, and returns when somebody looks at it, or nobody for two minutes. */
  static Audience gather(ClusterFile cluster, ProgressScreen screen)
      throws IOException, InterruptedException {
    int port = Ports.forConsole();
    ConsoleOptions options = ConsoleOptions.onLoopback(port, Home.folder().resolve("machine-keys"));
    ConsoleServer console = new ConsoleServer(cluster.clientOptions(), options);
    screen.event("the demo continues when you open " + console.address());
    long deadline = System.nanoTime() + WAIT_NANOS_MAX;
    while (console.viewers() == 0 && System.nanoTime() < deadline) {
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
    return new Audience(screen, console);
  }

  @Override
  public void event(String text) {
    screen.event(text);
    console.tell(text);
  }

  @Override
  public void workloadStarts(String what, long commands) {
    screen.workloadStarts(what, commands);
    console.tell(what);
  }

  @Override
  public void workloadProgress(long finished) {
    screen.workloadProgress(finished);
  }

  @Override
  public void workloadEnds() {
    screen.workloadEnds();
  }

  /** Says the verdict, and that this was it. */
  void dismiss(Verdict verdict) throws InterruptedException {
    verdict
        .points()
        .forEach(point -> console.tell((point.holds() ? "✓ " : "✗ ") + point.printed()));
    console.tell(
        "The demo has ended and stopped its cluster. For one that stays: ./rialto cluster up");
    TimeUnit.MILLISECONDS.sleep(LAST_WORD_MILLIS);
  }

  @Override
  public void close() {
    console.close();
  }
}
