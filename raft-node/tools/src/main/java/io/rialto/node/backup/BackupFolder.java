package io.rialto.node.backup;

import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.store.Directories;
import io.rialto.node.store.PrivateFiles;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The layout of a folder with backups of one cluster. {@code files} holds the files of checkpoints,
 * each once, under its SHA-256; {@code log} holds pieces of the Raft log; {@code backups} holds one
 * record for each backup, which says what belongs together. The folder may hold other people's
 * files too.
 *
 * <p>{@link Inventory} says what is intact, {@link Staging} adds a backup, {@link Pruning} deletes.
 */
public final class BackupFolder {
  static final String RECORD = ".txt";

  /**
   * The record of a backup that does not count yet, or no longer. It still proves who wrote its
   * files, and renaming a record takes no space.
   */
  static final String RETIRED = ".del";

  private static final String WORK = ".rialto-work-";
  private static final Pattern LOG_FILE = Pattern.compile("log_(\\d{1,18})-(\\d{1,18})");

  private final Path root;

  /** Null for a plain folder. */
  private final Mirror mirror;

  public BackupFolder(Path root) {
    this.root = root;
    this.mirror = null;
  }

  /** The local copy of a folder in an object store. */
  BackupFolder(Mirror mirror) {
    this.root = mirror.root();
    this.mirror = mirror;
  }

  /** Makes the changes so far count. In a plain folder they do already. */
  void publish() throws IOException {
    if (mirror != null) {
      mirror.push();
    }
  }

  /**
   * The records in a folder.
   *
   * @param good by their last entries
   * @param damaged what is wrong with each of the others
   */
  record Records(List<BackupRecord> good, Map<Path, String> damaged) {

    Optional<BackupRecord> last() {
      return good.isEmpty() ? Optional.empty() : Optional.of(good.get(good.size() - 1));
    }
  }

  public Path root() {
    return root;
  }

  public Path log() {
    return root.resolve("log");
  }

  Path files() {
    return root.resolve("files");
  }

  Path recordDirectory() {
    return root.resolve("backups");
  }

  Path place(BackupRecord record, String suffix) {
    return recordDirectory().resolve(RecordFile.name(record, suffix));
  }

  /**
   * Where a checkpoint's file or a piece of the log belongs.
   *
   * @throws IOException if it has no name that such a file can have
   */
  Path place(BackupFile file) throws IOException {
    if (!file.getSha256().isEmpty()) {
      return files().resolve(HexFormat.of().formatHex(file.getSha256().toByteArray()));
    }
    if (!LOG_FILE.matcher(file.getName()).matches()) {
      throw new IOException("a node sent a file named " + file.getName());
    }
    return log().resolve(file.getName());
  }

  /** Makes the folder, and keeps others from writing into it until what it returns is closed. */
  Closeable lock() throws IOException {
    for (Path directory : List.of(root, log(), files(), recordDirectory())) {
      PrivateFiles.createDirectory(directory);
    }
    if (mirror != null) {
      return mirror.lockAndPull();
    }
    FileChannel channel =
        FileChannel.open(
            root.resolve("lock"),
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
            PrivateFiles.FILE);
    if (!isLocked(channel)) {
      channel.close();
      throw new IOException("another backup is being taken into " + root);
    }
    return channel;
  }

  private static boolean isLocked(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException byThisProcess) {
      return false;
    }
  }

  /** The backups whose records are intact, by their last entries; none without the folder. */
  public List<BackupRecord> backups() throws IOException {
    return records(RECORD).good();
  }

  Records records(String suffix) throws IOException {
    List<BackupRecord> good = new ArrayList<>();
    Map<Path, String> damaged = new TreeMap<>();
    for (Path file : Directories.inside(recordDirectory())) {
      if (RecordFile.isNamed(file, suffix) && Files.isRegularFile(file)) {
        try {
          good.add(RecordFile.read(file));
        } catch (RecordFile.DamagedException e) {
          damaged.put(file, e.getMessage());
        }
      }
    }
    return new Records(good, damaged);
  }

  /** Files that are named like pieces of the log, by their first entries. Not all need be ours. */
  List<LogSegment> logFiles() throws IOException {
    List<LogSegment> segments = new ArrayList<>();
    for (Path file : Directories.inside(log())) {
      Matcher name = LOG_FILE.matcher(file.getFileName().toString());
      if (name.matches() && Files.isRegularFile(file)) {
        long start = Long.parseLong(name.group(1));
        long end = Long.parseLong(name.group(2));
        if (start <= end) {
          segments.add(new LogSegment(file, start, end));
        }
      }
    }
    segments.sort(Comparator.comparingLong(LogSegment::start));
    return segments;
  }

  /** A new, empty directory to work in. Nothing in it is ever part of a backup. */
  Path work() throws IOException {
    return Files.createTempDirectory(root, WORK, PrivateFiles.DIRECTORY);
  }

  /** The directories that {@link #work} has made. */
  List<Path> workDirectories() throws IOException {
    return Directories.inside(root).stream()
        .filter(file -> file.getFileName().toString().matches(Pattern.quote(WORK) + "\\d+"))
        .toList();
  }
}
