package io.rialto.node;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the nodes of tests have their classes from. The first cluster of a build leaves a class
 * data archive, and later ones start from it, as a user's nodes do from the launcher's.
 */
final class NodeClasses {

  private static final List<String> PATH =
      Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
          .filter(entry -> !entry.endsWith("test-classes"))
          .toList();

  /** A JVM archives classes out of jars only. */
  private static final boolean ARE_JARS = PATH.stream().allMatch(entry -> entry.endsWith(".jar"));

  private static final Path ARCHIVE =
      Path.of("target", "node-" + build() + ".jsa").toAbsolutePath();
  private static final String RECORDING = "-XX:+RecordDynamicDumpInfo";
  private static final int DUMP_SECONDS_MAX = 60;

  private NodeClasses() {}

  /** Options of a JVM for the classes under test. */
  static List<String> underTest() {
    List<String> options = new ArrayList<>();
    if (ARE_JARS) {
      options.add("-Xlog:disable");
      options.add(Files.exists(ARCHIVE) ? "-XX:SharedArchiveFile=" + ARCHIVE : RECORDING);
    }
    options.addAll(classPath(PATH.stream()));
    return options;
  }

  /** The same for those of the first release, with today's libraries. */
  static List<String> released() {
    Path released = Path.of("src", "test", "resources", "released").toAbsolutePath();
    return classPath(
        Stream.concat(
            Stream.of("raft-node-0.1.0.jar", "proto-0.1.0.jar")
                .map(jar -> released.resolve(jar).toString()),
            PATH.stream()
                .filter(
                    entry -> entry.endsWith(".jar") && !entry.contains("proto" + File.separator))));
  }

  private static List<String> classPath(Stream<String> entries) {
    return List.of("-cp", entries.collect(Collectors.joining(File.pathSeparator)));
  }

  /** Archives what a node has loaded, if it still runs and no other has. */
  static void keepThoseOf(Process node) {
    if (Files.exists(ARCHIVE) || !node.info().commandLine().orElse("").contains(RECORDING)) {
      return;
    }
    Path unfinished = Path.of(ARCHIVE + "." + node.pid());
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    try {
      new ProcessBuilder(
              jcmd, Long.toString(node.pid()), "VM.cds", "dynamic_dump", unfinished.toString())
          .start()
          .onExit()
          .orTimeout(DUMP_SECONDS_MAX, TimeUnit.SECONDS)
          .join();
      Files.move(unfinished, ARCHIVE, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | CompletionException e) {
      System.out.println("later nodes start without an archive: " + e);
    }
  }

  private static String build() {
    List<Long> times = PATH.stream().map(entry -> new File(entry).lastModified()).toList();
    return Integer.toHexString(Objects.hash(Runtime.version(), PATH, times));
  }
}
