package io.rialto.ratis;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.zip.CRC32C;

/**
 * The file {@code raft-meta}: the term and the vote as properties. The first line is a comment with
 * the checksum of the rest. Unpatched Ratis ignores that line, and drops it when it writes the
 * file.
 */
public final class StoredVote {
  public static final String FILE = "raft-meta";
  public static final String CHECKSUM_PREFIX = "#crc32c=";

  /**
   * What the file says.
   *
   * @param votedFor empty if the node has not voted in this term
   */
  public record Ballot(long term, String votedFor) {}

  private volatile KnownFile file;
  private volatile Optional<Ballot> latest = Optional.empty();

  /** Comes before the first {@link #store}. */
  public void open(Path directory) throws IOException {
    file = new KnownFile(directory.resolve(FILE));
    latest = read(directory);
  }

  /** What is on the disk; empty if that is not known. Never waits, also if the disk hangs. */
  public Optional<Ballot> latest() {
    return latest;
  }

  /** What the file in a directory says; empty if it is missing or damaged. */
  public static Optional<Ballot> read(Path directory) throws IOException {
    Path path = directory.resolve(FILE);
    return Files.exists(path) ? parse(Files.readAllBytes(path)) : Optional.empty();
  }

  public KnownFile file() {
    return file;
  }

  public void store(long term, String votedFor) throws IOException {
    Properties properties = new Properties();
    properties.setProperty("term", Long.toString(term));
    properties.setProperty("votedFor", votedFor);
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    properties.store(body, null);
    file.write(
        withChecksum(body.toString(StandardCharsets.ISO_8859_1))
            .getBytes(StandardCharsets.ISO_8859_1));
    latest = Optional.of(new Ballot(term, votedFor));
  }

  /** The term in a file's bytes; empty if they are damaged. */
  public static OptionalLong term(byte[] stored) throws IOException {
    return parse(stored).stream().mapToLong(Ballot::term).findFirst();
  }

  private static Optional<Ballot> parse(byte[] stored) throws IOException {
    String text = new String(stored, StandardCharsets.ISO_8859_1);
    if (text.startsWith(CHECKSUM_PREFIX)
        && !text.equals(withChecksum(text.substring(text.indexOf('\n') + 1)))) {
      return Optional.empty();
    }
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text));
      long term = Long.parseLong(properties.getProperty("term", ""));
      return Optional.ofNullable(properties.getProperty("votedFor"))
          .map(id -> new Ballot(term, id));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static String withChecksum(String body) {
    CRC32C checksum = new CRC32C();
    checksum.update(body.getBytes(StandardCharsets.ISO_8859_1));
    return CHECKSUM_PREFIX + Long.toHexString(checksum.getValue()) + "\n" + body;
  }
}
