package io.rialto.node.statemachine;

import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import io.rialto.node.machine.chassis.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The fixed jars that took over at halting entries. The log cannot say so, because nothing behind a
 * halting entry is applied; so whoever replays such an entry needs its file, {@code
 * takeover-INDEX-DIGEST.jar}. Thread-safe.
 */
public final class Takeovers {
  private static final Pattern NAME =
      Pattern.compile(DataFile.TAKEOVER_JAR.fileName() + "(\\d{1,18})-([0-9a-f]{64})\\.jar");

  private final Map<Long, Takeover> byIndex = new ConcurrentSkipListMap<>();

  /** A jar that applied an entry in place of the one that was in force. */
  public record Takeover(long logIndex, String digest, Path file) {

    /** The name under which it is kept, wherever {@link #file} is. */
    public String name() {
      return Takeovers.name(logIndex, digest);
    }

    /** Throws if the file is missing or damaged. */
    public Code read() throws IOException {
      Code code = new Code(Files.readAllBytes(file));
      if (!code.digest().equals(digest)) {
        throw new IOException(file + " is damaged: its SHA-256 is not " + digest);
      }
      return code;
    }
  }

  /** Where a node keeps them. */
  public static Path directory(Path dataDirectory) {
    return DataFile.TAKEOVERS.in(dataDirectory);
  }

  /** Those in a node's data directory. */
  public static Takeovers in(Path dataDirectory) throws IOException {
    Takeovers found = new Takeovers();
    if (Files.isDirectory(directory(dataDirectory))) {
      try (Stream<Path> files = Files.list(directory(dataDirectory))) {
        files.forEach(file -> found.add(file.getFileName().toString(), file));
      }
    }
    return found;
  }

  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  private static String name(long logIndex, String digest) {
    return DataFile.TAKEOVER_JAR.fileName() + logIndex + "-" + digest + ".jar";
  }

  /** Takes a file in if the name is that of a takeover. */
  public void add(String name, Path file) {
    Matcher parts = NAME.matcher(name);
    if (parts.matches()) {
      long logIndex = Long.parseLong(parts.group(1));
      byIndex.put(logIndex, new Takeover(logIndex, parts.group(2), file));
    }
  }

  /** Stores one in a node's data directory; it is durable then. */
  public void keep(Path dataDirectory, long logIndex, Code code) throws IOException {
    Path directory = DurableFiles.createDirectories(directory(dataDirectory));
    String name = name(logIndex, code.digest());
    Path file = directory.resolve(name);
    DurableFiles.write(file, out -> out.write(code.bytes()));
    add(name, file);
  }

  public Optional<Takeover> at(long logIndex) {
    return Optional.ofNullable(byIndex.get(logIndex));
  }

  /** In log order. */
  public Collection<Takeover> all() {
    return List.copyOf(byIndex.values());
  }
}
