package io.rialto.chaos.cluster;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.Guardian;
import io.rialto.admin.cluster.Launch;
import io.rialto.admin.cluster.LogTail;
import io.rialto.admin.cluster.ProcessMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A program beside a cluster that says where it serves, and ends with this one, however that ends.
 */
public final class GuardedServer implements AutoCloseable {
  private static final Pattern SERVING = Pattern.compile(" serving on (\\S+)\\R");
  private static final Duration START_MAX = Duration.ofMinutes(1);

  private final Guardian guardian;
  private final Process process;
  private final Path log;

  /** Starts it, and returns at once. */
  public GuardedServer(List<String> command, Path log) throws ClusterException {
    this.log = log;
    process = Launch.start(command, Map.of(), log.getParent(), log);
    guardian = Guardian.start(log);
    guardian.watch(ProcessMark.of(process.toHandle()));
  }

  /** Waits until it has said it; the exception has the end of its log. */
  public String address() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + START_MAX.toNanos();
    do {
      Matcher said = SERVING.matcher(Files.readString(log));
      if (said.find()) {
        return said.group(1);
      }
    } while (System.nanoTime() < deadline && !process.waitFor(100, TimeUnit.MILLISECONDS));
    throw new ClusterException(log + " does not say that it serves:" + LogTail.of(log));
  }

  /** Kills it; returns when it is gone. */
  @Override
  public void close() throws ClusterException {
    guardian.close();
    process.onExit().join();
  }
}
