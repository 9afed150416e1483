package io.rialto.admin.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/** Reads a line of a server's log, which is text or JSON (docs/operating/logging.md). */
public final class LogLine {
  private static final ObjectMapper JSON = new ObjectMapper();

  private LogLine() {}

  /** The level and the message of a JSON event; any other line as it is. */
  public static String text(String line) {
    if (!line.startsWith("{")) {
      return line;
    }
    try {
      JsonNode event = JSON.readTree(line);
      return event.has("formattedMessage")
          ? event.path("level").asText() + " " + event.get("formattedMessage").asText()
          : line;
    } catch (JsonProcessingException truncated) {
      return line;
    }
  }
}
