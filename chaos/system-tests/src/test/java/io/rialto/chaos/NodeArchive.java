package io.rialto.chaos;

import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.promises.TrialCluster;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/**
 * A class data archive that is recorded from a node that leads and follows. It is a static archive,
 * which takes longer to make than the launcher's and starts a node sooner.
 */
final class NodeArchive {
  private NodeArchive() {}

  /**
   * Returns a folder with this archive and the launcher's others. It lies inside the launcher's
   * folder, which the launcher deletes after each build. Other test processes wait while one
   * records.
   */
  static Path addTo(Path launchers) throws IOException, InterruptedException {
    Path folder = launchers.resolve("for-tests");
    try (FileChannel lock =
        FileChannel.open(
            launchers.resolve("for-tests.lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE)) {
      lock.lock();
      if (Files.notExists(folder)) {
        Path unfinished = Files.createTempDirectory(launchers, "unfinished-");
        BuiltPrograms.java(
            "raft-node",
            "-Xshare:dump",
            "-XX:SharedClassListFile=" + listClasses(),
            "-XX:SharedArchiveFile=" + unfinished.resolve("raft-node.jsa"));
        for (String name : List.of("console.jsa", "quote-proxy.jsa", "rialto.jsa")) {
          Files.createSymbolicLink(unfinished.resolve(name), launchers.resolve(name));
        }
        Files.move(unfinished, folder, StandardCopyOption.ATOMIC_MOVE);
      }
      return folder;
    }
  }

  private static Path listClasses() throws IOException {
    try (TrialCluster cluster =
        TrialCluster.create(Programs.below(BuiltPrograms.root()), "class-list", 2)) {
      cluster
          .processes()
          .setEnvironment(
              "n1", Map.of("JDK_JAVA_OPTIONS", "-Xshare:off -XX:DumpLoadedClassList=n1.classlist"));
      cluster.launchAll();
      for (String leader : cluster.nodes()) {
        cluster.makeLead(leader);
        cluster.nodes().forEach(cluster::deposit);
      }
      TrialCluster.soon().untilAsserted(cluster.node("n1")::takeSnapshot);
      cluster.terminate("n1");
      return cluster.directory().resolve("n1.classlist");
    }
  }
}
