package io.rialto.node.raft.ratis;

import io.rialto.proto.log.HashReport;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** What can be said of a closed log file without applying it. */
public final class LogFiles {
  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

  private LogFiles() {}

  /** Whether it begins as a file of the Raft log does. */
  public static boolean hasHeader(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Arrays.equals(in.readNBytes(HEADER.length), HEADER);
    }
  }

  /** Empty if it holds the entries that its name says, each with the right checksum. */
  public static Optional<String> fault(LogSegment segment) throws IOException {
    if (!hasHeader(segment.file())) {
      return Optional.of("is damaged: it has no Raft log header");
    }
    SegmentScan scan =
        SegmentScan.read(
            Files.readAllBytes(segment.file()), segment.start(), (entry, begin, end) -> {});
    if (scan.fault() == null && scan.lastIndex() == segment.end()) {
      return Optional.empty();
    }
    String fault = scan.fault() == null ? "it ends with entry " + scan.lastIndex() : scan.fault();
    return Optional.of("is damaged at byte " + scan.end() + ": " + fault);
  }

  /** The last entry whose state hash a node reported in this file; 0 if there is no report. */
  public static long lastReported(LogSegment segment) throws IOException {
    long[] last = {0};
    SegmentScan.read(
        Files.readAllBytes(segment.file()),
        segment.start(),
        (logged, begin, end) -> {
          LogEntry entry =
              LogEntry.parseFrom(
                  logged.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
          for (HashReport report : entry.getHashReportsList()) {
            last[0] = Math.max(last[0], report.getLogIndex());
          }
        });
    return last[0];
  }
}
