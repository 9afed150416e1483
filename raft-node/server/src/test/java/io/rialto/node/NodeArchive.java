package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.cluster.TakeSnapshotRequest;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The class data archive from which test nodes start, and the list of its classes for the system
 * tests. Both are recorded once per build from nodes that lead and follow, so they cover more than
 * the launcher's archive, which comes from a single node.
 */
final class NodeArchive {
  private static final Path FILE =
      NodeClasses.JAR.resolveSibling("node-for-tests-" + Runtime.version() + ".jsa");

  private static final Path CLASS_LIST =
      NodeClasses.JAR.resolveSibling("node-for-tests-" + Runtime.version() + ".classlist");

  private NodeArchive() {}

  /** Records it if it is missing or stale. Other test processes wait meanwhile. */
  static synchronized Path file() throws IOException {
    try (FileChannel lock =
        FileChannel.open(
            Path.of(FILE + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      lock.lock();
      if (!isCurrent()) {
        Path unfinished = Path.of(FILE + ".part");
        record(unfinished);
        Files.move(unfinished, FILE, StandardCopyOption.ATOMIC_MOVE);
      }
      return FILE;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while recording " + FILE);
    }
  }

  private static boolean isCurrent() throws IOException {
    long recorded = FILE.toFile().lastModified();
    try (Stream<Path> libraries = Files.list(NodeClasses.JAR.resolveSibling("lib"))) {
      return Stream.concat(Stream.of(NodeClasses.JAR), libraries)
          .map(Path::toFile)
          .mapToLong(File::lastModified)
          .allMatch(built -> built < recorded);
    }
  }

  private static void record(Path archive) throws IOException, InterruptedException {
    try (NodeProcesses nodes =
        new NodeProcesses(
            NodeProcesses.directory("archive"), NodeProcesses.NO_ENVIRONMENT, "--without=n3")) {
      nodes.startFrom(NodeClasses.packaged("-XX:ArchiveClassesAtExit=" + archive), "n1");
      nodes.startFrom(NodeClasses.packaged("-XX:DumpLoadedClassList=" + CLASS_LIST), "n2");
      nodes.awaitAdded("n1", "before");
      String first = nodes.leader();
      nodes.awaitCashCents("n1");
      nodes.handOver(first, first.equals("n1") ? "n2" : "n1");
      nodes.awaitAdded("n1", "after");
      nodes.awaitCashCents("n1");
      nodes.awaitAdded("n2", "other");
      nodes.awaitCashCents("n2");
      nodes.readyReasons("n1");
      nodes.ask("n1", calls -> calls.takeSnapshot(TakeSnapshotRequest.getDefaultInstance()));
      Process recording = nodes.process("n1");
      recording.destroy();
      assertThat(recording.waitFor(NodeProcesses.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }
  }
}
