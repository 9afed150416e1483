package io.rialto.client.sdk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One call of a line of {@code client/scenarios.txt}.
 *
 * @param attempts 0 unless the scenario is about waiting
 * @param cause empty if the line names none
 */
record ScenarioLine(
    String scenario, ScenarioCall call, String outcome, int applied, int attempts, String cause) {

  static List<ScenarioLine> read() throws IOException {
    List<ScenarioLine> lines = new ArrayList<>();
    // The mutation tests run the scenarios in raft-node/server.
    for (String text : Files.readAllLines(Path.of("../../client/scenarios.txt"))) {
      if (!text.isBlank() && !text.startsWith("#") && !text.startsWith("not-in-python")) {
        List<String> words = List.of(text.split(" +", -1));
        for (String call : words.get(1).split(",", -1)) {
          lines.add(
              new ScenarioLine(
                  words.get(0),
                  ScenarioCall.named(call),
                  words.get(2),
                  Integer.parseInt(words.get(3)),
                  Integer.parseInt(valueAfter("attempts=", words, "0")),
                  valueAfter("cause=", words, "")));
        }
      }
    }
    return lines;
  }

  private static String valueAfter(String prefix, List<String> words, String absent) {
    return words.stream()
        .filter(word -> word.startsWith(prefix))
        .map(word -> word.substring(prefix.length()))
        .findAny()
        .orElse(absent);
  }

  boolean isAboutWaiting() {
    return attempts > 0;
  }
}
