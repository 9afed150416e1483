package io.rialto.admin.helper;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.WorkerJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code ./rialto prove} against the cluster, one at a time, and remembers what it said last.
 * Thread-safe.
 */
final class ProofRun implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path directory;
  private final Programs programs;
  private final List<String> killed = new ArrayList<>();
  private Process process;
  private volatile JsonNode state = JsonNodeFactory.instance.nullNode();

  ProofRun(Path directory, Programs programs) {
    this.directory = directory;
    this.programs = programs;
  }

  /**
   * @param token of the log-in that sends the commands; empty on an open cluster
   */
  synchronized void start(String token) throws IOException {
    if (process != null && process.isAlive()) {
      throw new ClusterException("commands are being sent already");
    }
    List<String> command =
        programs.verb(List.of("prove", "--json", "--cluster", directory.toString()));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectError(
                ProcessBuilder.Redirect.appendTo(directory.resolve("prove.log").toFile()));
    builder.environment().put("RIALTO_TOKEN", token);
    Process started = WorkerJvm.start(builder);
    process = started;
    killed.clear();
    state = JsonNodeFactory.instance.nullNode();
    Thread reader = new Thread(() -> read(started), "rialto-proof");
    reader.setDaemon(true);
    reader.start();
  }

  private void read(Process started) {
    try (BufferedReader lines = started.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        state = JSON.readTree(line);
      }
    } catch (IOException ended) {
      System.err.println("helper: the proof broke off: " + ended.getMessage());
    }
    if (!state.path("isOver").asBoolean()) {
      ObjectNode broken =
          state.isObject() ? state.deepCopy() : JsonNodeFactory.instance.objectNode();
      broken.withArray("/claims");
      state = broken.put("isOver", true).put("fault", "It broke off; prove.log says why.");
    }
  }

  /** Without this, a proof during which nobody was killed would read like a failover. */
  synchronized void noteKilled(String members) {
    if (process != null && process.isAlive()) {
      killed.add(members);
    }
  }

  /** Its latest line, and who was killed meanwhile; a null node before the first. */
  synchronized JsonNode state() {
    return state instanceof ObjectNode line
        ? line.deepCopy().put("killed", String.join(", ", killed))
        : state;
  }

  @Override
  public synchronized void close() {
    if (process != null) {
      process.destroy();
    }
  }
}
