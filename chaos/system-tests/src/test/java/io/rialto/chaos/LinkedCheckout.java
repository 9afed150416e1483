package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A checkout that links to the built one, with a home directory: so that the current cluster and
 * the log-ins of whoever runs the tests are left alone.
 */
final class LinkedCheckout {

  private static final int MINUTES_MAX = 9;

  /** The launcher's class data archives, made once for all tests. */
  private static final Path ARCHIVES = Path.of("target", "archives").toAbsolutePath();

  private final Path root;
  private final Map<String, String> environment = new HashMap<>();

  /** How a program ended, and what it said. */
  record Ended(int exitCode, String words) {}

  private LinkedCheckout(Path root) {
    this.root = root;
  }

  static LinkedCheckout make() throws IOException, InterruptedException {
    LinkedCheckout checkout = linked();
    checkout.prepareQuickStarts();
    return checkout;
  }

  /** The folder with the archives for the Java that runs the tests. */
  static Path archivesOfThisJava() throws IOException, InterruptedException {
    String home = System.getProperty("java.home");
    LinkedCheckout checkout = linked();
    checkout.environment.put("JAVA_HOME", home);
    checkout.prepareQuickStarts();
    return ARCHIVES.resolve(home.replace('/', '_') + "-" + System.getProperty("java.version"));
  }

  /** For the programs that are run from now on. */
  void setVariable(String name, String value) {
    environment.put(name, value);
  }

  private static LinkedCheckout linked() throws IOException {
    Path built = BuiltPrograms.root();
    Path target = Files.createDirectories(Path.of("target")).toAbsolutePath();
    LinkedCheckout checkout = new LinkedCheckout(Files.createTempDirectory(target, "checkout-"));
    checkout.link(built, List.of("rialto", "chaos"));
    Files.copy(
        built.resolve("rialto"),
        checkout.root.resolve("rialto"),
        StandardCopyOption.COPY_ATTRIBUTES);
    Files.createDirectories(checkout.root.resolve("chaos/scripts"));
    checkout.link(built.resolve("chaos"), List.of("scripts"));
    try (Stream<Path> scripts = Files.list(built.resolve("chaos/scripts"))) {
      for (Path script : scripts.toList()) {
        Files.copy(script, checkout.root.resolve("chaos/scripts").resolve(script.getFileName()));
      }
    }
    // Tests run what has been built, whatever the times of its files.
    Files.createFile(Files.createDirectory(checkout.root.resolve(".rialto")).resolve("built"));
    Files.createSymbolicLink(checkout.path("archives"), Files.createDirectories(ARCHIVES));
    return checkout;
  }

  /** Has the launcher make its archives, unless another test has. */
  private void prepareQuickStarts() throws IOException, InterruptedException {
    synchronized (LinkedCheckout.class) {
      try (FileChannel lock =
          FileChannel.open(
              ARCHIVES.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lock.lock();
        ok("rialto", "--version");
      }
    }
  }

  private void link(Path folder, List<String> but) throws IOException {
    try (Stream<Path> parts = Files.list(folder)) {
      for (Path part : parts.toList()) {
        String name = part.getFileName().toString();
        if (!name.startsWith(".") && !but.contains(name)) {
          Files.createSymbolicLink(
              root.resolve(BuiltPrograms.root().relativize(part)), part.toAbsolutePath());
        }
      }
    }
  }

  Path launcher() {
    return root.resolve("rialto");
  }

  Path write(String name, String text) throws IOException {
    return Files.writeString(root.resolve(name), text);
  }

  /** A file that the programs have left below {@code .rialto}. */
  String read(String name) throws IOException {
    return Files.readString(path(name));
  }

  Path path(String name) {
    return root.resolve(".rialto").resolve(name);
  }

  /** Runs a program of the checkout to its end. */
  Ended run(String program, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(root.resolve(program).toString()));
    command.addAll(List.of(arguments));
    Path said = Files.createTempFile(root, "said-", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile());
    builder.environment().putAll(environment);
    builder.environment().put("HOME", root.toString());
    Process process = builder.start();
    boolean ended = process.waitFor(MINUTES_MAX, TimeUnit.MINUTES);
    if (!ended) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().waitFor();
    }
    String words = Files.readString(said);
    assertThat(ended).as("%s: %s", command, words).isTrue();
    return new Ended(process.exitValue(), words);
  }

  /** What it prints; fails unless it ends well. */
  String ok(String program, String... arguments) throws IOException, InterruptedException {
    Ended ended = run(program, arguments);
    assertThat(ended.exitCode()).as(ended.words()).isZero();
    return ended.words();
  }
}
