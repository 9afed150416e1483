package io.rialto.node.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.rialto.node.store.Directories;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupRecord;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A folder with backups of one cluster: {@code files} are those of checkpoints, each under its
 * SHA-256 and there once however many checkpoints have it; {@code log} are pieces of the Raft log;
 * {@code backups} says what belongs together, one text a backup, written last. What no such text
 * needs is what an interrupted backup has left.
 *
 * <p>The folder may hold other people's files too, so a file is deleted only if a record or the
 * {@link DeletionList} shows that Rialto wrote it.
 */
final class BackupFolder {
  static final int FORMAT = 1;
  private static final String RECORD = ".txt";
  private static final String WORK = ".rialto-work-";
  private static final String UNFINISHED = ".part";
  private static final Pattern LOG_FILE = Pattern.compile("log_(\\d{1,18})-(\\d{1,18})");
  private static final byte[] LOG_HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
  private static final Pattern RECORD_FILE = Pattern.compile("\\d{19}" + Pattern.quote(RECORD));
  private static final Pattern WORK_DIRECTORY = Pattern.compile(Pattern.quote(WORK) + "\\d+");
  private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,99}");

  private final Path root;
  private final DeletionList deletable;

  BackupFolder(Path root) {
    this.root = root;
    this.deletable = new DeletionList(root);
  }

  Path root() {
    return root;
  }

  Path log() {
    return root.resolve("log");
  }

  private Path files() {
    return root.resolve("files");
  }

  private Path records() {
    return root.resolve("backups");
  }

  /** Makes the folder, and keeps others from writing into it until what it returns is closed. */
  Closeable lock() throws IOException {
    for (Path directory : List.of(log(), files(), records())) {
      Files.createDirectories(directory);
    }
    FileChannel channel =
        FileChannel.open(root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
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

  /** The good backups in it, by their last entries; none if the folder is not there. */
  List<BackupRecord> backups() throws IOException {
    List<BackupRecord> backups = new ArrayList<>();
    for (Path file : recordFiles()) {
      backups.add(read(file));
    }
    return backups;
  }

  private List<Path> recordFiles() throws IOException {
    return inside(records()).stream()
        .filter(file -> RECORD_FILE.matcher(name(file)).matches())
        .toList();
  }

  private static BackupRecord read(Path file) throws IOException {
    BackupRecord.Builder read = BackupRecord.newBuilder();
    try {
      TextFormat.Parser.newBuilder()
          .setAllowUnknownFields(true)
          .build()
          .merge(Files.readString(file), read);
    } catch (TextFormat.ParseException e) {
      throw new IOException(file + " is damaged: " + e.getMessage(), e);
    }
    if (read.getFormat() != FORMAT) {
      throw new IOException(
          file + " has format " + read.getFormat() + ", this version reads " + FORMAT);
    }
    return read.build();
  }

  private static List<Path> inside(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  /** Writes down that a backup is good. */
  void add(BackupRecord backup) throws IOException {
    Directories.sync(log());
    Directories.sync(files());
    Path file =
        records()
            .resolve(
                String.format(Locale.ROOT, "%019d", backup.getContents().getLastLogIndex())
                    + RECORD);
    finish(Files.writeString(part(file), TextFormat.printer().printToString(backup)), file);
    Directories.sync(records());
  }

  /** What is written here becomes the file by {@link #finish}. */
  static Path part(Path file) {
    return file.resolveSibling(file.getFileName() + UNFINISHED);
  }

  static void finish(Path part, Path file) throws IOException {
    Directories.sync(part);
    Files.move(part, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /**
   * Where a file belongs that a node sends.
   *
   * @throws IOException if it has no name that such a file can have
   */
  Path place(BackupFile file) throws IOException {
    if (!file.getSha256().isEmpty()) {
      return files().resolve(hex(file.getSha256()));
    }
    if (!LOG_FILE.matcher(file.getName()).matches()) {
      throw new IOException("a node sent a file named " + file.getName());
    }
    return log().resolve(file.getName());
  }

  /** Where a file is written until it is whole; notes both names for {@link #tidy}. */
  Path begin(BackupFile file) throws IOException {
    Path place = place(file);
    deletable.add(Files.exists(place) ? List.of(part(place)) : List.of(part(place), place));
    return part(place);
  }

  private static String hex(ByteString hash) {
    return HexFormat.of().formatHex(hash.toByteArray());
  }

  /** SHA-256 of the files of the latest checkpoint: the next one shares most of them. */
  List<ByteString> held() throws IOException {
    return last(backups()).stream()
        .flatMap(latest -> latest.getContents().getCheckpoint().getFilesList().stream())
        .map(BackupFile::getSha256)
        .filter(hash -> Files.exists(files().resolve(hex(hash))))
        .toList();
  }

  /**
   * Lays a checkpoint's files out under their names: as hard links, or as copies on another file
   * system.
   */
  void layOut(BackupCheckpoint checkpoint, Path directory) throws IOException {
    Files.createDirectories(directory);
    for (BackupFile file : checkpoint.getFilesList()) {
      if (!PLAIN_NAME.matcher(file.getName()).matches()) {
        throw new IOException("a checkpoint has a file named " + file.getName());
      }
      Path held = files().resolve(hex(file.getSha256()));
      if (!Files.exists(held) || Files.size(held) != file.getLengthBytes()) {
        throw new IOException(held + " is missing or cut short");
      }
      Path named = directory.resolve(file.getName());
      try {
        Files.createLink(named, held);
      } catch (FileSystemException | UnsupportedOperationException elsewhere) {
        Files.copy(held, named, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  /** An empty directory to work in; {@link #tidy} deletes it if nobody else does. */
  Path work() throws IOException {
    return Files.createTempDirectory(root, WORK);
  }

  /**
   * Deletes Rialto's own files that no good backup needs. Without a record it deletes nothing: the
   * folder may be a copy whose records have not arrived yet. The folder must be locked.
   */
  void tidy() throws IOException {
    List<BackupRecord> backups = backups();
    if (backups.isEmpty()) {
      return;
    }
    Set<Path> own = new HashSet<>(deletable.files());
    own.addAll(recorded(backups.subList(0, 1)));
    own.removeAll(checkpointFiles(backups));
    long first = backups.get(0).getContents().getCheckpoint().getLogIndex();
    long last = backups.get(backups.size() - 1).getContents().getLastLogIndex();
    for (Path directory : List.of(files(), log())) {
      for (Path file : inside(directory)) {
        if (own.contains(file) && !endsWithin(file, first + 1, last)) {
          Files.delete(file);
        }
      }
    }
    deletable.clear();
    for (Path file : inside(root)) {
      if (WORK_DIRECTORY.matcher(name(file)).matches()) {
        Directories.deleteFully(file);
      }
    }
  }

  private Set<Path> checkpointFiles(List<BackupRecord> backups) {
    return backups.stream()
        .flatMap(backup -> backup.getContents().getCheckpoint().getFilesList().stream())
        .map(file -> files().resolve(hex(file.getSha256())))
        .collect(Collectors.toSet());
  }

  /** The files that these backups account for: their checkpoints, and Raft log of their entries. */
  private Set<Path> recorded(List<BackupRecord> backups) throws IOException {
    Set<Path> recorded = new HashSet<>(checkpointFiles(backups));
    for (Path file : inside(log())) {
      boolean isCovered =
          backups.stream()
              .map(BackupRecord::getContents)
              .anyMatch(taken -> endsWithin(file, firstEntryOf(taken), taken.getLastLogIndex()));
      if (isCovered && isRaftLog(file)) {
        recorded.add(file);
      }
    }
    return recorded;
  }

  /** A backup whose checkpoint is older than its own log also needs the log in between. */
  private static long firstEntryOf(BackupContents backup) {
    return Math.min(backup.getFirstLogIndex(), backup.getCheckpoint().getLogIndex() + 1);
  }

  private static boolean endsWithin(Path file, long first, long last) {
    Matcher name = LOG_FILE.matcher(name(file));
    return name.matches()
        && Long.parseLong(name.group(2)) >= first
        && Long.parseLong(name.group(2)) <= last;
  }

  private static boolean isRaftLog(Path file) throws IOException {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Arrays.equals(in.readNBytes(LOG_HEADER.length), LOG_HEADER);
    }
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }

  /**
   * Before a backup is written, moves unrecorded log files that overlap it into a directory {@code
   * unrecorded-log-*}. They may be another cluster's, so they must not be replayed, and without a
   * record they must not be deleted. The folder must be locked.
   */
  void setAsideUnrecordedLog(BackupContents coming) throws IOException {
    long recorded = last(backups()).map(last -> last.getContents().getLastLogIndex()).orElse(-1L);
    Set<Path> own = deletable.files();
    Path aside = null;
    for (Path file : inside(log())) {
      Matcher name = LOG_FILE.matcher(name(file));
      if (name.matches()
          && Long.parseLong(name.group(1)) <= coming.getLastLogIndex()
          && Long.parseLong(name.group(2)) >= Math.max(coming.getFirstLogIndex(), recorded + 1)) {
        if (recorded >= 0 && own.contains(file)) {
          Files.delete(file);
          continue;
        }
        aside = aside == null ? Files.createTempDirectory(root, "unrecorded-log-") : aside;
        Files.move(file, aside.resolve(name(file)));
      }
    }
  }

  /**
   * Deletes backups that are older, but for the one that the oldest moment within the time begins
   * from. The folder must be locked.
   *
   * @param sinceMillis milliseconds since 1970
   */
  void forgetBefore(long sinceMillis) throws IOException {
    List<BackupRecord> backups = backups();
    long old = backups.stream().filter(backup -> backup.getTakenMillis() < sinceMillis).count();
    int forgotten = (int) Math.max(0, old - 1);
    deletable.add(recorded(backups.subList(0, forgotten)));
    for (Path file : recordFiles().subList(0, forgotten)) {
      Files.delete(file);
    }
    tidy();
  }

  static Optional<BackupRecord> last(List<BackupRecord> backups) {
    return backups.isEmpty() ? Optional.empty() : Optional.of(backups.get(backups.size() - 1));
  }
}
