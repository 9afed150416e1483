package io.rialto.chaos.bench.scale;

import io.rialto.admin.cluster.Guardian;
import io.rialto.admin.cluster.Launch;
import io.rialto.admin.cluster.LogTail;
import io.rialto.admin.cluster.ProcessMark;
import io.rialto.chaos.bench.BenchException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The programs beside the cluster. They end with this process, however that ends. Thread-safe. */
final class Processes implements AutoCloseable {
  private final Path folder;
  private final Map<String, Process> byName = new ConcurrentHashMap<>();
  private final Map<String, Guardian> guardians = new ConcurrentHashMap<>();

  Processes(Path folder) {
    this.folder = folder;
  }

  /** Finds a program; the exception says which package has it. */
  static String find(String program, String debianPackage) throws BenchException {
    return Stream.of((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator))
        .map(directory -> Path.of(directory, program))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(
            () ->
                new BenchException(
                    program + " is not installed; Debian has it in " + debianPackage))
        .toString();
  }

  /**
   * @param name that no other has had
   */
  Process start(String name, List<String> command) throws IOException {
    Path log = folder.resolve(name + ".log");
    Process process = Launch.start(command, Map.of("PYTHONDONTWRITEBYTECODE", "1"), folder, log);
    Guardian guardian = Guardian.start(log);
    guardian.watch(ProcessMark.of(process.toHandle()));
    guardians.put(name, guardian);
    byName.put(name, process);
    // At once, for its id may be given to another process.
    CompletableFuture<?> unused = process.onExit().thenRun(() -> release(name));
    return process;
  }

  private void release(String name) {
    Guardian guardian = guardians.remove(name);
    try {
      if (guardian != null) {
        guardian.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Throws with the end of its log if it has ended. */
  void requireRunning(String name) throws BenchException {
    if (!byName.get(name).isAlive()) {
      throw new BenchException(name + " has ended:" + LogTail.of(folder.resolve(name + ".log")));
    }
  }

  @Override
  public void close() {
    byName.values().forEach(process -> process.destroyForcibly().onExit().join());
  }
}
