package io.rialto.mutants;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** The built checkout: its sources, its classes, and what they need. */
final class Checkout {
  private static final List<String> MODULES =
      List.of(
          "proto",
          "common/tls",
          "common/process",
          "common/metrics",
          "common/machine",
          "raft-node/ratis",
          "raft-node/runtime",
          "raft-node/trading",
          "raft-node/server",
          "raft-node/trading-app",
          "raft-node/custom-app",
          "raft-node/main",
          "raft-node/tools",
          "client/scripted-node",
          "client/console",
          "client/sdk");

  /** Enough to catch each mutant that names the simulation, and quick without a mutant. */
  private static final int SIMULATION_SEEDS = 100;

  private final Path root;
  private final Path work;
  private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();

  /** Shared by all mutants: opening the jars takes longer than compiling a patched file. */
  private StandardJavaFileManager libraries;

  /**
   * @param work a directory for what is made out of it
   */
  Checkout(Path root, Path work) {
    this.root = root;
    this.work = work;
  }

  /**
   * Compiles the mutant's files and returns the directory with all classes, the broken ones among
   * them. All of them, because some tests look at the class files and must not find both.
   */
  Path compile(Mutant mutant) throws IOException, SourcePatch.DoesNotApplyException {
    for (String module : MODULES) {
      copy(classesOf(module), work.resolve(mutant.name()).resolve("classes"));
    }
    return compilePatched(mutant);
  }

  /** Compiles only the mutant's files, and returns the directory that has them. */
  Path compilePatched(Mutant mutant) throws IOException, SourcePatch.DoesNotApplyException {
    Path sources = work.resolve(mutant.name()).resolve("sources");
    Path classes = Files.createDirectories(work.resolve(mutant.name()).resolve("classes"));
    List<Path> files = new ArrayList<>();
    for (SourcePatch patch : mutant.patches()) {
      Path broken = sources.resolve(patch.path());
      Files.createDirectories(broken.getParent());
      Files.write(broken, patch.apply(Files.readAllLines(root.resolve(patch.path()))));
      files.add(broken);
    }
    if (!javac(files, classes)) {
      throw new SourcePatch.DoesNotApplyException(mutant.name() + " does not compile any more");
    }
    return classes;
  }

  private boolean javac(List<Path> files, Path classes) throws IOException {
    if (libraries == null) {
      libraries = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
      libraries.handleOption("-cp", List.of(classPath(builtClasses())).iterator());
    }
    libraries.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
    List<String> options = List.of("-source", "25", "-target", "25", "-proc:none", "-nowarn");
    return compiler
        .getTask(null, libraries, null, options, null, libraries.getJavaFileObjectsFromPaths(files))
        .call();
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = to.resolve(from.relativize(file));
        Files.createDirectories(target.getParent());
        Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private Path classesOf(String module) {
    return root.resolve(module).resolve("target/classes");
  }

  /** Finds and loads tests as {@link #run} does, but executes none. */
  TestReport load(List<String> tests) throws IOException, InterruptedException {
    return run("loaded", null, tests, true);
  }

  /** Runs tests in a process of its own, with a mutant's classes, or (null) with the built ones. */
  TestReport run(String name, Path broken, List<String> tests)
      throws IOException, InterruptedException {
    return run(name, broken, tests, false);
  }

  private TestReport run(String name, Path broken, List<String> tests, boolean isDryRun)
      throws IOException, InterruptedException {
    Path directory = Files.createDirectories(work.resolve(name));
    Path report = directory.resolve("report.txt");
    Files.deleteIfExists(report);
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-Djunit.platform.execution.dryRun.enabled=" + isDryRun,
                "-Dsimulation.seeds=" + SIMULATION_SEEDS,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath(broken == null ? builtClasses() : List.of(broken)),
                TestProcess.class.getName(),
                report.toString()));
    command.addAll(tests);
    Process process =
        new ProcessBuilder(command)
            .directory(root.resolve("raft-node/server").toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output.txt").toFile())
            .start();
    return TestReport.await(process, report, tests.size());
  }

  /**
   * Runs chaos in a process of its own, on nodes with a mutant's classes, or (null) with the built
   * ones; the client that loads them is as broken as they are.
   */
  TrialOutcome run(String name, Path broken, Trial trial) throws IOException, InterruptedException {
    Path programs = broken == null ? root : BrokenPrograms.of(root, broken).root();
    Path directory = Files.createDirectories(work.resolve(name)).resolve("chaos-" + trial.seed());
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-XX:TieredStopAtLevel=1",
                "-Drialto.root=" + programs,
                "-cp",
                classPath(broken == null ? builtClasses() : List.of(broken)),
                "io.rialto.launcher.RialtoMain",
                "chaos",
                "--json",
                "--directory",
                directory.toString()));
    command.addAll(trial.arguments());
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolveSibling(directory.getFileName() + ".txt").toFile())
            .start();
    return TrialOutcome.await(process, directory, trial.seconds());
  }

  private List<Path> builtClasses() {
    return MODULES.stream().map(this::classesOf).toList();
  }

  /** The classes, all tests, and what this process has of libraries and of its own. */
  private String classPath(List<Path> classes) {
    Stream<Path> tests =
        Stream.concat(MODULES.stream(), Stream.of("chaos/raft-search"))
            .map(module -> root.resolve(module).resolve("target/test-classes"));
    Stream<Path> libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(
                path -> MODULES.stream().noneMatch(each -> path.startsWith(root.resolve(each))));
    return Stream.of(classes.stream(), tests, libraries)
        .flatMap(paths -> paths)
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Removes what an earlier run has left. */
  void clean() throws IOException {
    if (!Files.exists(work)) {
      return;
    }
    try (Stream<Path> files = Files.walk(work)) {
      files.sorted((one, other) -> other.compareTo(one)).forEach(Checkout::delete);
    }
  }

  private static void delete(Path file) {
    try {
      Files.delete(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
