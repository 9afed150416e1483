package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.machine.Service;
import io.rialto.machine.ServiceV2;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.node.machine.chassis.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A jar with its own, different Guava, and with a provider that it looks up as libraries do. */
class BundledLibraryTest {
  private static final String GUAVA =
      """
      package com.google.common.base;
      public class CharMatcher implements Runnable {
        public static final Object WHITESPACE = new Object();
        public void run() {}
      }
      """;

  private static final String SERVICE =
      """
      import java.util.ServiceLoader;
      public class Own extends io.rialto.node.plugged.Edition implements LEVEL {
        static final Object BLANK = com.google.common.base.CharMatcher.WHITESPACE;
        final long atStart = count(Runnable.class);
        static long count(Class<?> type) { return ServiceLoader.load(type).stream().count(); }
        public String toString() {
          return atStart + " " + count(Runnable.class) + " " + (count(io.grpc.ServerProvider.class) > 0);
        }
      }
      """;

  @TempDir Path directory;

  /** Level 1 finds the node's providers and not its own, as in 0.2.0. */
  @ParameterizedTest
  @CsvSource({"io.rialto.machine.Service, 0 0 true", "io.rialto.machine.ServiceV2, 1 1 false"})
  void nodesAndToolsUseTheJarsCopy(String level, String providers) throws IOException {
    Path jar = build(level, level);
    ClassLoader before = Thread.currentThread().getContextClassLoader();

    assertThat(MachineJar.load(jar.toString()).service()).hasToString(providers);
    assertThat(Rules.of(new Code(Files.readAllBytes(jar))).service()).hasToString(providers);
    assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(before);
  }

  @Test
  void aJarThatOptsInHalfWayIsToldTheRest() throws IOException {
    String level = ServiceV2.class.getName();
    String jar = build(level, Service.class.getName()).toString();
    assertThatThrownBy(() -> MachineJar.load(jar)).hasMessageContaining("rename its file");

    String both = build(level, level).toString();
    assertThatThrownBy(() -> MachineJar.load(both)).hasMessageContaining("two API levels");
  }

  private Path build(String implemented, String named) throws IOException {
    Path classes = directory.resolve("classes");
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.writeString(services.resolve(named), "Own");
    Files.writeString(services.resolve("java.lang.Runnable"), "com.google.common.base.CharMatcher");
    run(
        "javac",
        "-proc:none",
        "-cp",
        System.getProperty("java.class.path"),
        "-d",
        classes,
        Files.writeString(directory.resolve("CharMatcher.java"), GUAVA),
        Files.writeString(directory.resolve("Own.java"), SERVICE.replace("LEVEL", implemented)));
    Path jar = directory.resolve(named + ".jar");
    run("jar", "cf", jar, "-C", classes, ".");
    return jar;
  }

  private static void run(String tool, Object... arguments) {
    String[] words = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, words))
        .isZero();
  }
}
