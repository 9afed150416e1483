package io.rialto.node.raft.apply;

import com.google.protobuf.ByteString;
import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import io.rialto.node.raft.HashDispute;
import io.rialto.proto.log.HashReport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a dispute in the file {@code DISPUTED}, because a restart does not apply the entries with
 * its reports again. The first line has the log index and, if it is known, this replica's hash
 * there. Each further line has a voter's id and hash. One thread at a time.
 */
public final class DisputeFile {
  private static final HexFormat HEX = HexFormat.of();

  private final Path file;
  private volatile Optional<HashDispute> dispute = Optional.empty();
  private byte[] ownHash;

  DisputeFile(Path dataDirectory) {
    file = DataFile.DISPUTED.in(dataDirectory);
  }

  /** The dispute of a stopped node. Throws if the file is damaged. */
  public static Optional<HashDispute> in(Path dataDirectory) throws IOException {
    DisputeFile stored = new DisputeFile(dataDirectory);
    stored.read();
    return stored.dispute();
  }

  void read() throws IOException {
    if (Files.notExists(file)) {
      return;
    }
    List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
    if (lines.size() < 3
        || !lines.get(0).matches("\\d{1,18}( \\p{XDigit}{64})?")
        || !lines.stream().skip(1).allMatch(line -> line.matches("\\S+ \\p{XDigit}{64}"))) {
      throw new IOException(
          file + " is damaged; see docs/operating/runbook.md#state-hashes-differ");
    }
    String[] head = lines.get(0).split(" ", -1);
    List<HashReport> reports = new ArrayList<>();
    for (String line : lines.subList(1, lines.size())) {
      String[] words = line.split(" ", -1);
      reports.add(HashJury.report(words[0], Long.parseLong(head[0]), HEX.parseHex(words[1])));
    }
    ownHash = head.length > 1 ? HEX.parseHex(head[1]) : null;
    dispute = Optional.of(new HashDispute(reports));
  }

  /** Any thread. */
  Optional<HashDispute> dispute() {
    return dispute;
  }

  /** This replica's hash at the index if that is the disputed one and the hash known, else null. */
  byte[] ownHashAt(long index) {
    return dispute.filter(open -> open.logIndex() == index).isPresent() ? ownHash : null;
  }

  /** Takes null for an unknown hash. */
  void write(HashDispute open, byte[] own) throws IOException {
    dispute = Optional.of(open);
    ownHash = own;
    StringBuilder text = new StringBuilder().append(open.logIndex());
    text.append(own == null ? "" : " " + HEX.formatHex(own)).append('\n');
    for (HashReport report : open.reports()) {
      ByteString hash = report.getHash();
      text.append(report.getNodeId()).append(' ').append(HEX.formatHex(hash.toByteArray()));
      text.append('\n');
    }
    DurableFiles.write(file, text.toString());
  }

  void delete() throws IOException {
    DurableFiles.delete(file);
    dispute = Optional.empty();
  }
}
