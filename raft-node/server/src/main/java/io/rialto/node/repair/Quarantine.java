package io.rialto.node.repair;

import io.rialto.files.DurableFiles;
import io.rialto.node.cluster.bootstrap.Barrier;
import io.rialto.node.directory.DataFile;
import io.rialto.node.member.Member;
import io.rialto.node.process.Advice;
import io.rialto.node.store.Directories;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Keeps what a repair replaces in {@code before-repair/}, until the repaired node has been
 * verified. That lies inside the data directory, which may be a mount point.
 *
 * <p>A rebuild is decided by writing the file {@code REBUILDING}. Whatever is killed after that,
 * the next start finishes the move and goes on.
 *
 * <p>That file holds the term and index of the barrier, and whether Ratis has started since.
 */
final class Quarantine {
  static final String FOLDER = DataFile.BEFORE_REPAIR.fileName();

  private static final String IDENTITY = DataFile.IDENTITY.fileName();
  private static final String REPLACED = "barrier-replaced";
  private static final String STARTED = "ratis-started";
  private static final String MOVING_TO = "moving-to";
  private static final String CHECKSUM = "floor-checksum";

  private final Path directory;
  private final Path root;
  private final Path mark;

  Quarantine(Path dataDirectory) {
    directory = dataDirectory;
    root = directory.resolve(FOLDER);
    mark = DataFile.REBUILDING.in(directory);
  }

  Path root() {
    return root;
  }

  boolean isEmpty() {
    return !Files.exists(root) && !isRebuilding();
  }

  boolean isRebuilding() {
    return Files.exists(mark);
  }

  /** Whether a repair that is still unverified has replaced the database already. */
  boolean holdsState() {
    return IntStream.iterate(1, number -> Files.exists(folder(number)), number -> number + 1)
        .anyMatch(number -> Files.exists(DataFile.LIVE.in(folder(number))));
  }

  /** Moves files or directories of the data directory here, in order. */
  void take(List<Path> paths) throws IOException {
    move(paths, folder(nextNumber()));
  }

  /** Empties the data directory of log, vote and state. */
  void beginRebuild(Barrier barrier) throws IOException {
    Properties record = record(barrier);
    record.setProperty(MOVING_TO, Integer.toString(nextNumber()));
    if (isRebuilding()) {
      record.setProperty(REPLACED, "true");
    }
    write(record);
    resumeRebuild();
  }

  /** For a rebuild whose move is complete. */
  void replaceBarrier(Barrier barrier) throws IOException {
    Properties record = record(barrier);
    record.setProperty(REPLACED, "true");
    write(record);
  }

  void startingRatis() throws IOException {
    if (isRebuilding() && !hasStartedRatis()) {
      Properties record = read();
      record.setProperty(STARTED, "true");
      write(record);
    }
  }

  /** Whether Ratis may have run since the barrier of the rebuild in progress. */
  boolean hasStartedRatis() throws IOException {
    return isRebuilding() && read().containsKey(STARTED);
  }

  /** A later barrier is a floor, but says nothing about the time since the first. */
  boolean hasReplacedBarrier() throws IOException {
    return isRebuilding() && read().containsKey(REPLACED);
  }

  private static Properties record(Barrier barrier) {
    Properties record = new Properties();
    record.setProperty("term", Long.toString(barrier.term()));
    record.setProperty("log-index", Long.toString(barrier.logIndex()));
    record.setProperty(CHECKSUM, barrier.floor().checksum());
    record.setProperty("incarnation", Long.toString(barrier.incarnation()));
    record.setProperty(
        "voters",
        barrier.voters().stream()
            .map(voter -> voter.id() + "=" + voter.raft() + "/" + voter.service())
            .collect(Collectors.joining(",")));
    return record;
  }

  /**
   * Finishes an interrupted move. Returns the barrier of the rebuild in progress, if there is one.
   */
  Optional<Barrier> resumeRebuild() throws IOException {
    if (!isRebuilding()) {
      return Optional.empty();
    }
    try {
      Properties record = read();
      Barrier barrier =
          new Barrier(
              Long.parseLong(record.getProperty("term", "0")),
              Long.parseLong(record.getProperty("log-index")),
              Long.parseLong(record.getProperty("incarnation")),
              Member.parseAll(record.getProperty("voters", "")));
      // 0.2.0 writes none.
      if (record.containsKey(CHECKSUM)
          && !barrier.floor().checksum().equals(record.getProperty(CHECKSUM))) {
        throw new IllegalArgumentException("wrong checksum");
      }
      if (record.remove(MOVING_TO) instanceof String number) {
        Path folder = folder(Integer.parseInt(number));
        // With the identity, `inspect` and `cluster recover` accept the folder as a data directory.
        DurableFiles.write(
            folder.resolve(IDENTITY), out -> Files.copy(directory.resolve(IDENTITY), out));
        move(
            DataFile.with(DataFile.Trait.SET_ASIDE).stream()
                .map(file -> file.in(directory))
                .toList(),
            folder);
        write(record);
      }
      return Optional.of(barrier);
    } catch (IllegalArgumentException e) {
      throw new IOException(mark + " cannot be read. " + Advice.REBUILD_OR_RECOVER, e);
    }
  }

  /** The old data directories that a rebuild in progress has set aside, oldest first. */
  List<Path> replicas() {
    return IntStream.range(1, isRebuilding() ? nextNumber() : 1)
        .mapToObj(this::folder)
        .filter(folder -> Files.exists(folder.resolve(IDENTITY)))
        .toList();
  }

  /**
   * Ends the rebuild, and leaves the old files to the operator.
   *
   * @return where they are now
   */
  Path keep() throws IOException {
    Path kept = directory.resolve(DataFile.KEPT.fileName() + read().getProperty("log-index"));
    if (Files.exists(root)) {
      DurableFiles.move(root, kept);
    }
    DurableFiles.delete(mark);
    return kept;
  }

  /** The repaired node has been verified. */
  void discard() throws IOException {
    Directories.deleteFully(root);
    DurableFiles.delete(mark);
  }

  private Properties read() throws IOException {
    Properties record = new Properties();
    record.load(new ByteArrayInputStream(Files.readAllBytes(mark)));
    return record;
  }

  private void write(Properties record) throws IOException {
    DurableFiles.write(mark, record, "This node is being rebuilt from the others");
  }

  private void move(List<Path> paths, Path folder) throws IOException {
    for (Path path : paths) {
      if (Files.exists(path)) {
        Path target = folder.resolve(directory.relativize(path));
        DurableFiles.createDirectories(target.getParent());
        DurableFiles.move(path, target);
        DurableFiles.sync(path.getParent());
      }
    }
  }

  private int nextNumber() {
    int number = 1;
    while (Files.exists(folder(number))) {
      number++;
    }
    return number;
  }

  private Path folder(int number) {
    return root.resolve(Integer.toString(number));
  }
}
