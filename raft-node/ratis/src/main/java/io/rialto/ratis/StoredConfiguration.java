package io.rialto.ratis;

import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The file {@code raft-meta.conf}: the newest configuration entry that is known to be committed. It
 * outlives the log, and after a snapshot install it can be ahead of the log. Thread-safe.
 *
 * <p>An unpatched leader sends a configuration that may be uncommitted, and omits its term. Such an
 * entry is stored for want of a better one, and the next applied entry replaces it.
 */
public final class StoredConfiguration {
  public static final String FILE = "raft-meta.conf";

  private Path file;
  private long installedIndex = -1;
  private volatile LogEntryProto entry;

  /** Reads the file in the log's directory, if there is one. */
  public synchronized void load(Path directory) throws IOException {
    file = directory.resolve(FILE);
    // Unpatched Ratis leaves an empty file when the disk is full.
    if (Files.exists(file) && Files.size(file) > 0) {
      try {
        entry = LogEntryProto.parseFrom(Files.readAllBytes(file));
      } catch (IOException e) {
        throw new IOException("cannot read the cluster's members from " + file, e);
      }
    }
  }

  public Optional<LogEntryProto> entry() {
    return Optional.ofNullable(entry);
  }

  /** The entry, unless an unpatched leader sent it. */
  public Optional<LogEntryProto> committed() {
    return entry().filter(stored -> stored.getTerm() > 0);
  }

  /**
   * The apply thread can lag behind a snapshot install, and replays old entries after a restart.
   */
  public synchronized void applied(LogEntryProto configuration) throws IOException {
    if (configuration.getIndex() > installedIndex && isNewer(configuration)) {
      store(configuration);
    }
  }

  /** Stores the configuration that came with a snapshot. */
  public synchronized void received(LogEntryProto configuration, long snapshotIndex)
      throws IOException {
    installedIndex = snapshotIndex;
    if (configuration.getTerm() == 0 || isNewer(configuration)) {
      store(configuration);
    }
  }

  private boolean isNewer(LogEntryProto configuration) {
    return entry == null
        || TermIndex.valueOf(configuration).compareTo(TermIndex.valueOf(entry)) > 0;
  }

  private void store(LogEntryProto configuration) throws IOException {
    DurableFiles.write(file, configuration::writeTo);
    entry = configuration;
  }
}
