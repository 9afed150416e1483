import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.jar.JarFile;
import org.jacoco.agent.rt.RT;

/**
 * A Java agent that starts JaCoCo and saves its data periodically. JaCoCo itself saves only in a
 * shutdown hook, which a node that is killed or halts never runs.
 */
public final class CoverageWriter extends TimerTask {
  private static final long PERIOD_MILLIS = 500;

  private static boolean isStarted;

  private final Path file;

  private CoverageWriter(Path file) {
    this.file = file;
  }

  /** Starts JaCoCo from the directory, and saves to a file of this JVM's own below it. */
  public static void premain(String directory, Instrumentation jvm)
      throws IOException, ReflectiveOperationException {
    // A worker JVM gets the options of nodes and of subcommands, and a second JaCoCo would abort
    // it.
    if (isStarted) {
      return;
    }
    isStarted = true;
    try (JarFile jacoco = new JarFile(Path.of(directory, "jacocoagent.jar").toFile())) {
      Class.forName(jacoco.getManifest().getMainAttributes().getValue("Premain-Class"))
          .getMethod("premain", String.class, Instrumentation.class)
          .invoke(null, "output=none,includes=io.rialto.*,excludes=io.rialto.proto.*", jvm);
    }
    CoverageWriter writer =
        new CoverageWriter(Path.of(directory, "data", UUID.randomUUID() + ".exec"));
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
