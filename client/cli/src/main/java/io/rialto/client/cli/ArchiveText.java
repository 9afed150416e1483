package io.rialto.client.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.archive.ArchiveStatus;
import io.rialto.proto.archive.Restore;
import io.rialto.proto.shape.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/** What {@code archive status} prints. */
final class ArchiveText {
  private ArchiveText() {}

  static List<String> lines(ArchiveStatus status) {
    ArchivePolicy policy = status.getPolicy();
    List<String> lines = new ArrayList<>();
    String store =
        policy.getTo() + (policy.getS3Endpoint().isEmpty() ? "" : " at " + policy.getS3Endpoint());
    lines.add(
        policy.getAfterMillis() == 0
            ? "archiving is off" + (status.getSegments() == 0 ? "" : "; the archive is in " + store)
            : "archiving to "
                + store
                + " after "
                + DurationText.of(Duration.ofMillis(policy.getAfterMillis())));
    lines.add(
        status.getSegments() == 0
            ? "nothing is archived"
            : String.format(
                Locale.ROOT,
                "archived up to log index %d (%s): %,d segment%s, %,d bytes",
                status.getArchivedLogIndex(),
                Moments.dateTime(status.getArchivedTimeMillis()),
                status.getSegments(),
                status.getSegments() == 1 ? "" : "s",
                status.getStoredBytes()));
    if (status.getUnconfirmedCount() > 0) {
      lines.add(
          status.getPendingSegment()
              + " awaits confirmation by "
              + String.join(", ", status.getUnconfirmedList()));
    }
    new TreeMap<>(status.getFaultsMap())
        .forEach((node, fault) -> lines.add(node + " fails: " + fault));
    for (Restore restore : status.getRestoresList()) {
      lines.add(
          "restoring the history of "
              + (restore.getUser().isEmpty() ? "everyone" : restore.getUser())
              + (restore.getTotal() == 0
                  ? ""
                  : ": "
                      + restore.getReady()
                      + " of "
                      + restore.getTotal()
                      + " segments are ready"));
    }
    return lines;
  }

  static ObjectNode json(ArchiveStatus status) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("to", status.hasPolicy() ? status.getPolicy().getTo() : null)
            .put("afterMillis", status.getPolicy().getAfterMillis())
            .put("archivedLogIndex", status.getArchivedLogIndex())
            .put("archivedTimeMillis", status.getArchivedTimeMillis())
            .put("segments", status.getSegments())
            .put("storedBytes", status.getStoredBytes());
    status.getUnconfirmedList().forEach(json.putArray("unconfirmed")::add);
    new TreeMap<>(status.getFaultsMap()).forEach(json.putObject("faults")::put);
    ArrayNode restores = json.putArray("restores");
    for (Restore restore : status.getRestoresList()) {
      restores
          .addObject()
          .put("user", restore.getUser().isEmpty() ? null : restore.getUser())
          .put("ready", restore.getReady())
          .put("total", restore.getTotal());
    }
    return json;
  }
}
