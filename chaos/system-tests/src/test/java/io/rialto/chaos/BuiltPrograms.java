package io.rialto.chaos;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The programs that the modules before this one have packaged. */
public final class BuiltPrograms {

  private static boolean arePrepared;

  private BuiltPrograms() {}

  /** The checkout's root: tests run in their module's folder, {@code chaos/system-tests}. */
  public static Path root() {
    return Path.of("").toAbsolutePath().getParent().getParent();
  }

  public static Programs find() throws ClusterException {
    prepareQuickStarts();
    return Programs.below(root());
  }

  /** They start as a user's do, from the launcher's archives: where the pom says that those are. */
  private static synchronized void prepareQuickStarts() throws ClusterException {
    String place = System.getenv("RIALTO_ARCHIVES");
    if (place != null && !arePrepared) {
      try {
        Path link = Path.of(place + "." + ProcessHandle.current().pid());
        Files.createSymbolicLink(link, LinkedCheckout.archivesOfThisJava());
        Files.move(link, Path.of(place), StandardCopyOption.ATOMIC_MOVE);
        arePrepared = true;
      } catch (IOException | InterruptedException e) {
        throw new ClusterException("no archives could be made", e);
      }
    }
  }

  /** Whether {@code .ci/run} has installed what faults need: then none may be missing. */
  public static boolean everythingIsInstalled() {
    return "true".equals(System.getenv("CI"));
  }
}
