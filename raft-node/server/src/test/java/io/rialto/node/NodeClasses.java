package io.rialto.node;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the nodes of tests load their classes from, as the end of a JVM's command line. */
final class NodeClasses {
  /** The server's module, also when a module beside it uses its test support. */
  static final Path MODULE = Path.of("").toAbsolutePath().resolveSibling("server");

  static final Path JAR = MODULE.resolve("target/raft-node.jar");

  private static final List<String> PATH =
      Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
          .filter(entry -> !entry.endsWith("test-classes") && !entry.endsWith("-tests.jar"))
          .toList();

  /** So under Failsafe; an IDE runs the classes that it has just compiled. */
  private static final boolean IS_PACKAGED = PATH.contains(JAR.toString());

  private NodeClasses() {}

  /** The classes under test. */
  static List<String> underTest() throws IOException {
    return IS_PACKAGED
        ? packaged("-XX:SharedArchiveFile=" + NodeArchive.file())
        : classPath(PATH.stream());
  }

  /** The packaged node, with an option for class data sharing. */
  static List<String> packaged(String sharing) {
    return List.of("-Xlog:disable", sharing, "-jar", JAR.toString());
  }

  /** The classes of the first release, with today's libraries and the Ratis that it ran on. */
  static List<String> released() {
    Path released = Path.of("src", "test", "resources", "released").toAbsolutePath();
    return classPath(
        Stream.concat(
            Stream.of("raft-node-0.1.0.jar", "proto-0.1.0.jar", unpatchedRatis())
                .map(jar -> released.resolve(jar).toString()),
            PATH.stream()
                .filter(
                    entry -> entry.endsWith(".jar") && !entry.contains("proto" + File.separator))));
  }

  /** Ratis' server as released. Maven keeps it beside the other Ratis artifacts. */
  static String unpatchedRatis() {
    return PATH.stream()
        .filter(entry -> entry.contains("ratis-grpc"))
        .findAny()
        .orElseThrow()
        .replace("ratis-grpc", "ratis-server");
  }

  private static List<String> classPath(Stream<String> entries) {
    return List.of(
        "-cp", entries.collect(Collectors.joining(File.pathSeparator)), NodeMain.class.getName());
  }
}
