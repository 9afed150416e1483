package io.rialto.chaos.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rialto.chaos.promises.TrialCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/** Disks of node processes that fail, or are slow, to sync certain files on demand. */
final class FaultyDisk {
  private static final Path SOURCE =
      Path.of("../../chaos/faults/src/main/resources/io/rialto/chaos/fault/disk_faults.c");

  private final TrialCluster cluster;
  private final Path library;

  private FaultyDisk(TrialCluster cluster, Path library) {
    this.cluster = cluster;
    this.library = library;
  }

  /** Skips the test, with a line that says why, where such a disk cannot be made. */
  static FaultyDisk in(TrialCluster cluster) throws IOException, InterruptedException {
    assumeTrue(
        Files.isDirectory(Path.of("/proc/self/fd")), "skipped: a faulty disk is made on Linux");
    Path library = cluster.directory().resolve("faulty_disk.so");
    Path output = cluster.directory().resolve("gcc.log");
    ProcessBuilder gcc =
        new ProcessBuilder(
            "gcc", "-shared", "-fPIC", "-o", library.toString(), SOURCE.toString(), "-ldl");
    Process compiler;
    try {
      compiler = gcc.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    } catch (IOException absent) {
      assumeTrue(false, "skipped: a faulty disk is made with gcc; install gcc and libc6-dev");
      throw absent;
    }
    assertThat(compiler.waitFor()).as(Files.readString(output)).isZero();
    return new FaultyDisk(cluster, library);
  }

  /** From a node's next start on, its faults concern files whose path contains the part. */
  void concern(String part) throws IOException {
    for (String node : cluster.nodes()) {
      cluster.processes().setEnvironment(node, environment(node, part));
    }
  }

  /** What a node's process needs in its environment. */
  private Map<String, String> environment(String node, String pathPart) {
    return Map.of(
        "LD_PRELOAD",
        library.toString(),
        "RIALTO_DISK_FAULT",
        faultOf(node).toString(),
        "RIALTO_DISK",
        cluster.directory().resolve(node) + "/",
        "RIALTO_DISK_PATH",
        pathPart);
  }

  private Path faultOf(String node) {
    return cluster.directory().resolve("fault-" + node);
  }

  /** From now on the node cannot sync these files. */
  void fail(String node) throws IOException {
    set(node, "fail");
  }

  /** From now on each sync of these files takes a second longer. */
  void slow(String node) throws IOException {
    set(node, "slow 1000");
  }

  /** From now on no write or sync in the node's data directory returns. */
  void hang(String node) throws IOException {
    set(node, "hang");
  }

  private void set(String node, String fault) throws IOException {
    Path written = Files.writeString(cluster.directory().resolve("fault-written"), fault);
    Files.move(written, faultOf(node), StandardCopyOption.ATOMIC_MOVE);
  }

  void heal(String node) throws IOException {
    Files.delete(faultOf(node));
  }
}
