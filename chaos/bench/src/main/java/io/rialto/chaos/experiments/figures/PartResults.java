package io.rialto.chaos.experiments.figures;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The raw results of one part on one major version of the JDK, as stored in one file. */
record PartResults(Provenance provenance, List<Run> runs) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * One finished benchmark.
   *
   * @param command the words after {@code rialto bench}
   * @param results its JSON output
   */
  record Run(String command, JsonNode results) {}

  List<JsonNode> results() {
    return runs.stream().map(Run::results).toList();
  }

  /** Of this part's files, without the extension. */
  String fileName(FigurePart part) {
    return part + "-jdk" + provenance.jdkMajor();
  }

  /** Replaces the file atomically. Each run takes one line. */
  void write(Path folder, FigurePart part) throws IOException {
    Path file = Files.createDirectories(folder).resolve(fileName(part) + ".json");
    Path partial = file.resolveSibling(file.getFileName() + ".tmp");
    String text = JSON.writeValueAsString(this).replace("{\"command\":", "\n{\"command\":");
    Files.move(Files.writeString(partial, text + "\n"), file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** The newest JDK comes first. */
  static List<PartResults> read(Path folder, FigurePart part) throws IOException {
    List<PartResults> all = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.toList()) {
          if (file.getFileName().toString().matches(part + "-jdk\\d+\\.json")) {
            all.add(JSON.readValue(file.toFile(), PartResults.class));
          }
        }
      }
    }
    all.sort(Comparator.comparingInt(each -> -each.provenance.jdkMajor()));
    return all;
  }
}
