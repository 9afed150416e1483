package io.rialto.workloads;

import io.rialto.client.cli.OutputFile;
import io.rialto.client.sdk.RialtoClient;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;

/** Streams the audit log of everyone, counts its events and, if asked, writes it to a file. */
public final class AuditDump {

  private AuditDump() {}

  /**
   * Blocks until the whole document has come; a plain file appears only then.
   *
   * @param upToLogIndex 0: everything so far
   */
  public static DumpReport stream(RialtoClient client, long upToLogIndex, Optional<Path> file)
      throws IOException {
    if (file.isEmpty()) {
      return stream(client, upToLogIndex, OutputStream.nullOutputStream(), file);
    }
    try (OutputFile out = OutputFile.open(file.get())) {
      DumpReport report = stream(client, upToLogIndex, out, file);
      out.complete();
      return report;
    }
  }

  private static DumpReport stream(
      RialtoClient client, long upToLogIndex, OutputStream out, Optional<Path> file)
      throws IOException {
    // Not closed here: it owns nothing, and whoever opened `out` closes it.
    AuditEventCounter counter = new AuditEventCounter(out);
    long upTo = client.dumpLog("", upToLogIndex, counter);
    counter.flush();
    if (!counter.isComplete()) {
      throw new IOException(
          "the audit log ended in the middle, after " + counter.bytes() + " bytes");
    }
    return new DumpReport(upTo, counter.events(), counter.bytes(), file);
  }
}
