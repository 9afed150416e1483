package io.rialto.node.archive;

import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Retention;
import io.rialto.proto.shape.DurationText;
import java.time.Duration;
import java.util.Optional;
import java.util.StringJoiner;

/** What the tools that make a cluster out of stored data say about its retention period. */
public final class RetentionText {
  private RetentionText() {}

  /** Empty if the audit log is whole, and stays so. */
  public static Optional<String> of(ArchiveState archive, Retention retention) {
    StringJoiner text = new StringJoiner("; ");
    if (archive.deletedUpTo() > 0) {
      text.add(
          "a retention period has deleted the audit log up to log index " + archive.deletedUpTo());
    }
    if (retention.isOn()) {
      text.add(
          "the nodes will delete events older than "
              + DurationText.of(Duration.ofMillis(retention.setting().periodMillis()))
              + " until you run `archive retention off`");
    }
    return text.length() == 0 ? Optional.empty() : Optional.of(text.toString());
  }
}
