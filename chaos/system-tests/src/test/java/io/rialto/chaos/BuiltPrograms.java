package io.rialto.chaos;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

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

  /** Puts class data archives where the pom says that they are. */
  private static synchronized void prepareQuickStarts() throws ClusterException {
    String place = System.getenv("RIALTO_ARCHIVES");
    if (place != null && !arePrepared) {
      try {
        Path link = Path.of(place + "." + ProcessHandle.current().pid());
        Files.createSymbolicLink(link, archives());
        Files.move(link, Path.of(place), StandardCopyOption.ATOMIC_MOVE);
        arePrepared = true;
      } catch (IOException | InterruptedException e) {
        throw new ClusterException("no archives could be made", e);
      }
    }
  }

  /**
   * The launcher's, but for nodes the fuller one that the server's tests left, if it is current.
   */
  private static Path archives() throws IOException, InterruptedException {
    Path launchers = LinkedCheckout.archivesOfThisJava();
    Path jar = root().resolve("raft-node/server/target/raft-node.jar");
    Path fuller = jar.resolveSibling("node-for-tests-" + Runtime.version() + ".jsa");
    if (fuller.toFile().lastModified() <= jar.toFile().lastModified()) {
      return launchers;
    }
    Path folder = Files.createTempDirectory(launchers.getParent(), "linked-");
    Files.createSymbolicLink(folder.resolve("raft-node.jsa"), fuller);
    for (String name : List.of("quote-proxy.jsa", "rialto.jsa")) {
      Files.createSymbolicLink(folder.resolve(name), launchers.resolve(name));
    }
    return folder;
  }

  /** Whether {@code .ci/run} has installed what faults need: then none may be missing. */
  public static boolean everythingIsInstalled() {
    return "true".equals(System.getenv("CI"));
  }
}
