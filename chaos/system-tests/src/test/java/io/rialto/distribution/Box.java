package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A container in which one command after the other is run. */
final class Box implements AutoCloseable {
  private static final int MINUTES_MAX = 19;
  private static final int LINES_SHOWN = 30;

  /** It ends by itself even if the test that started it was killed. */
  private static final String SECONDS_MAX = "900";

  private final String id;

  /** How a command ended, and what it said. */
  record Ended(int exitCode, String words) {
    /** Where a script says why it failed; reports cut long messages at their end. */
    String lastLines() {
      List<String> lines = words.lines().toList();
      return String.join(
          "\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
    }
  }

  private Box(String id) {
    this.id = id;
  }

  /**
   * Starts one without a network.
   *
   * @param options of {@code docker run}
   */
  static Box start(String image, String... options) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("--rm", "--network", "none"));
    all.addAll(List.of(options));
    return run(image, all, "sleep", SECONDS_MAX);
  }

  /**
   * Starts one as a machine is started: with systemd, which runs its services.
   *
   * @param options of {@code docker run}
   */
  static Box boot(String image, String... options) throws IOException, InterruptedException {
    List<String> all =
        new ArrayList<>(
            List.of(
                "--cap-add=SYS_ADMIN",
                "--security-opt=seccomp=unconfined",
                "--env=container=docker",
                "--tmpfs=/run",
                "--volume=/sys/fs/cgroup:/sys/fs/cgroup"));
    all.addAll(List.of(options));
    return run(image, all, "/lib/systemd/systemd");
  }

  private static Box run(String image, List<String> options, String... command)
      throws IOException, InterruptedException {
    assumeImage(image);
    List<String> words = new ArrayList<>(List.of("run", "--detach"));
    words.addAll(options);
    words.add(image);
    words.addAll(List.of(command));
    Ended started = docker(words.toArray(String[]::new));
    assertThat(started.exitCode()).as(started.words()).isZero();
    return new Box(started.words().strip());
  }

  /** Skips the test without it. */
  static void assumeImage(String image) throws IOException, InterruptedException {
    assumeTrue(
        docker("image", "inspect", image).exitCode() == 0,
        () -> "no container engine answers, or it has no image " + image);
  }

  /** The one file of this ending that the build has left. */
  static Path built(String ending) throws IOException {
    try (Stream<Path> files =
        Files.list(Path.of("../../distribution/target").toAbsolutePath().normalize())) {
      return files.filter(file -> file.toString().endsWith(ending)).findFirst().orElseThrow();
    }
  }

  /** Unpacks the built archive into a new folder, which everybody may read. */
  static Path unpackArchive() throws IOException, InterruptedException {
    Path folder =
        Files.createDirectory(
            Files.createTempDirectory(Path.of("target").toAbsolutePath(), "archive-")
                .resolve("rialto"));
    Ended tar =
        onThisMachine(
            List.of(
                "tar",
                "-xzf",
                built(".tar.gz").toString(),
                "-C",
                folder.toString(),
                "--strip-components=1"));
    assertThat(tar.exitCode()).as(tar.words()).isZero();
    return folder;
  }

  /**
   * Builds an unpacked archive's image. Test processes take turns, to reuse each other's layers.
   */
  static void buildImage(Path root, String tag) throws IOException, InterruptedException {
    try (FileChannel lock =
        FileChannel.open(
            Path.of("target", "image.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      lock.lock();
      Ended build = docker("build", "--tag", tag, root.toString());
      assertThat(build.exitCode()).as(build.words()).isZero();
    }
  }

  /** Runs a line of shell as a user, to its end. */
  Ended run(String user, String line) throws IOException, InterruptedException {
    return docker("exec", "--user", user, id, "sh", "-c", line);
  }

  /** The same; fails unless it ends well. */
  String ok(String user, String line) throws IOException, InterruptedException {
    Ended ended = run(user, line);
    assertThat(ended.exitCode()).as("%s ended with:%n%s", line, ended.lastLines()).isZero();
    return ended.words();
  }

  /** Copies a file into it. */
  void take(Path file, String place) throws IOException, InterruptedException {
    require("cp", file.toString(), id + ":" + place);
  }

  /** Starts a line of shell as a user; what it says goes to a file. */
  Process start(String user, String line, Path log) throws IOException {
    return new ProcessBuilder("docker", "exec", "--user", user, id, "sh", "-c", line)
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }

  /** Cuts the power of a booted one. It leaves the network first, so peers get no TCP reset. */
  void powerOff(String network) throws IOException, InterruptedException {
    require("network", "disconnect", network, id);
    require("kill", id);
    require("wait", id);
  }

  void powerOn(String network, String address) throws IOException, InterruptedException {
    require("network", "connect", "--ip=" + address, network, id);
    require("start", id);
  }

  /** Kills all processes of a booted one, and boots it again. */
  void cutPowerAndBoot() throws IOException, InterruptedException {
    require("kill", id);
    require("wait", id);
    require("start", id);
  }

  private static void require(String... words) throws IOException, InterruptedException {
    Ended ended = docker(words);
    assertThat(ended.exitCode()).as(ended.words()).isZero();
  }

  @Override
  public void close() throws IOException {
    try {
      docker("rm", "--force", id);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  static Ended docker(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("docker"));
    command.addAll(List.of(words));
    return onThisMachine(command);
  }

  /** Runs a program outside of any container, to its end. */
  static Ended onThisMachine(List<String> command) throws IOException, InterruptedException {
    Path said = Files.createTempFile(Path.of("target"), "docker-", ".txt");
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(said.toFile())
              .start();
      boolean ended = process.waitFor(MINUTES_MAX, TimeUnit.MINUTES);
      if (!ended) {
        process.destroyForcibly().waitFor();
      }
      String text = Files.readString(said, StandardCharsets.UTF_8);
      Ended end = new Ended(process.exitValue(), text);
      assertThat(ended).as("%s hangs after:%n%s", command, end.lastLines()).isTrue();
      return end;
    } finally {
      Files.delete(said);
    }
  }
}
