import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import org.jacoco.agent.rt.RT;

/**
 * A Java agent that saves JaCoCo's data periodically. JaCoCo itself saves only in a shutdown hook,
 * which a node that is killed or halts never runs.
 */
public final class CoverageWriter extends TimerTask {
  private static final long PERIOD_MILLIS = 500;

  private final Path file;

  private CoverageWriter(Path file) {
    this.file = file;
  }

  /** Starts saving to a file of this JVM's own in the directory. */
  public static void premain(String directory) {
    CoverageWriter writer = new CoverageWriter(Path.of(directory, UUID.randomUUID() + ".exec"));
    new Timer("coverage", true).schedule(writer, PERIOD_MILLIS, PERIOD_MILLIS);
    Runtime.getRuntime().addShutdownHook(new Thread(writer));
  }

  @Override
  public synchronized void run() {
    try {
      // A kill must not leave a truncated file, which would fail the report.
      Path part = Files.write(Path.of(file + ".part"), RT.getAgent().getExecutionData(false));
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException ignored) {
      // Tests inject disk faults and compare standard error. The next period tries again.
    }
  }
}
