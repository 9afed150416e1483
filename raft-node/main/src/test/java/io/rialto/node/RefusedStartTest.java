package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rialto.node.main.NodeMain;
import io.rialto.node.process.Advice;
import io.rialto.node.process.ExitCode;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's process that cannot start: its exit code, and its last line, which says why. */
@Tag("full")
class RefusedStartTest {
  @TempDir Path directory;
  private String classPath = System.getProperty("java.class.path");

  private record End(int exitCode, List<String> lines) {
    String lastLine() {
      return lines.get(lines.size() - 1);
    }
  }

  private End start(String... options) throws IOException, InterruptedException {
    Path log = directory.resolve("node.log");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                NodeMain.class.getName(),
                "--id=n1",
                "--bootstrap"));
    command.addAll(
        1,
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(option -> option.startsWith("-javaagent:"))
            .toList());
    command.addAll(List.of(options));
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly().waitFor();
    }
    return new End(process.exitValue(), Files.readAllLines(log));
  }

  /** Addresses that nothing listens at, each with a port of its own. */
  private static List<String> freeAddresses(int count) throws IOException {
    return FreePorts.next(count).stream().map(port -> "127.0.0.1:" + port).toList();
  }

  private static String alone() throws IOException {
    return "--members=n1=" + String.join("/", freeAddresses(2));
  }

  /**
   * @param taken which of the three: the engine's, the services', that of health
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aTakenPortIsNamedBeforeTheNodeTakesPart(int taken) throws Exception {
    List<String> addresses = new ArrayList<>(freeAddresses(2));
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String held = "127.0.0.1:" + other.getLocalPort();
      addresses.add(taken, held);

      End end =
          start(
              "--data=" + directory.resolve("data"),
              "--members=n1=" + addresses.get(0) + "/" + addresses.get(1),
              "--health=" + addresses.get(2));

      assertThat(end.exitCode()).isEqualTo(ExitCode.ADDRESS.number());
      assertThat(end.lastLine()).contains("(ADDRESS): --", held + " cannot be bound: ");
      assertThat(directory.resolve("data")).doesNotExist();
    }
  }

  @Test
  void aDataDirectoryThatCannotBeIsNoAddress() throws Exception {
    Path file = Files.createFile(directory.resolve("file"));

    End end = start("--data=" + file, alone());

    assertThat(end.exitCode()).isEqualTo(ExitCode.STORE.number());
    assertThat(end.lastLine()).contains("(STORE): ", file.toString());
  }

  @ParameterizedTest
  @CsvSource({"LOG_INCOMPLETE, entry 70, entry 30", "REBUILDING, index=70, index=30"})
  void aDamagedVoteFloorIsNamedAndLeftAsItIs(String name, String written, String flipped)
      throws Exception {
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.startAll();
      cluster.awaitReady();
    }
    ReleasedData.unpackMarkers(directory);
    String damaged = Files.readString(directory.resolve(name)).replace(written, flipped);
    Path data = directory.resolve("n1");
    Path file = Files.writeString(data.resolve(name), damaged);

    End end = start("--data=" + data, "--cluster-id=test", alone());

    assertThat(end.exitCode()).isEqualTo(ExitCode.STORE.number());
    assertThat(String.join("\n", end.lines())).contains(file.toString(), Advice.REBUILD_OR_RECOVER);
    assertThat(file).hasContent(damaged);
    assertThat(data.resolve("DAMAGED")).doesNotExist();
  }

  /** The check is in RaftNode's constructor, so it covers every way to start a node. */
  @Tag("P1")
  @Test
  void aNodeRefusesToStartIfUnpatchedRatisComesFirstOnTheClassPath() throws Exception {
    Path released = ReleasedData.unpatchedRatis();
    assertThat(released).exists();
    classPath = released + File.pathSeparator + classPath;

    End end = start("--data=" + directory.resolve("data"), alone());

    assertThat(end.exitCode()).isEqualTo(ExitCode.ENGINE.number());
    assertThat(end.lines())
        .anyMatch(line -> line.contains(released.getFileName() + " lacks a safety patch"));
  }

  @Test
  void keysThatCannotBeReadAreAWrongOption() throws Exception {
    End end = start("--data=" + directory.resolve("data"), alone(), "--quote-keys=" + directory);

    assertThat(end.exitCode()).isEqualTo(ExitCode.USAGE.number());
    assertThat(end.lastLine()).contains("(USAGE): --quote-keys: ", directory.toString());
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @Test
  void aDiskThatForbidsExecutionIsNamedWithTheOption() throws Exception {
    Path disk = Files.createDirectory(directory.resolve("disk"));
    assumeTrue(
        run("mount", "-t", "tmpfs", "-o", "noexec,size=200m", "rialto-test", disk.toString()),
        "not run: mounting a disk needs root");
    try {
      End end = start("--data=" + disk.resolve("data"), alone());

      assertThat(end.exitCode()).isEqualTo(ExitCode.NATIVE_CODE.number());
      assertThat(end.lastLine())
          .contains(disk.resolve("data/native").toString(), disk + " (rialto-test)", "--data");
      assertThat(end.lines()).noneMatch(line -> line.startsWith("\tat "));
    } finally {
      run("umount", disk.toString());
    }
  }

  private static boolean run(String... command) throws IOException, InterruptedException {
    try {
      Process process = new ProcessBuilder(command).inheritIO().start();
      return process.waitFor(30, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException absent) {
      return false;
    }
  }
}
