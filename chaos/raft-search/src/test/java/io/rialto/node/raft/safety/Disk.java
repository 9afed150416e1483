package io.rialto.node.raft.safety;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.util.function.CheckedRunnable;

/**
 * One node's real files, with a model of which bytes and directory entries were fsynced. After a
 * crash the node restarts on a copy, and every operation on the old directory fails. RocksDB writes
 * through native code, so the copy omits the live database and the node rebuilds it.
 *
 * <p>Faults select operations by a regular expression, which is searched for in the operation's
 * name and file name, as in {@code force log_inprogress_0}.
 */
final class Disk implements AutoCloseable {
  private static final Set<String> UNTRACKED = Set.of("live", "scrub", "in_use.lock");

  private final Path home;
  private final Consumer<DurableState> observer;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Map<Object, Inode> inodes = new HashMap<>();

  /** An open file keeps the system from giving its inode number to another. */
  private final List<FileChannel> pins = new ArrayList<>();

  private final List<String> operations = Collections.synchronizedList(new ArrayList<>());
  private Inode root = new Inode(true);
  private Inode hidden = new Inode(true);
  private int generation;
  private Pattern stalling;
  private Pattern failing;
  private boolean stallsOnce;
  private int spared;
  private volatile Path directory;
  private int operationsLeft = Integer.MAX_VALUE;
  private volatile boolean isStalled;
  private volatile boolean hasFailed;

  Disk(Path home, Consumer<DurableState> observer) {
    this.home = home;
    this.observer = observer;
    locked(this::restartOnCopy);
    FileWatch.watch(home, this);
  }

  Path directory() {
    return directory;
  }

  /** Holds the lock until the returned task runs, so that a crash sees whole operations. */
  Runnable before(String operation, Path path) throws IOException {
    Path relative = home.relativize(path);
    if (lock.isHeldByCurrentThread()
        || (relative.getNameCount() > 1 && UNTRACKED.contains(relative.getName(1).toString()))) {
      return null;
    }
    lock.lock();
    try {
      injectFaults(operation + " " + path.getFileName(), path);
      if (operation.equals("force")) {
        read(path, false).sync();
        observer.accept(DurableState.of(root));
      }
      return lock::unlock;
    } catch (IOException | RuntimeException e) {
      lock.unlock();
      throw e;
    }
  }

  private void injectFaults(String operation, Path path) throws IOException {
    if (stalling != null
        && stalling.matcher(operation).find()
        && !(stallsOnce && isStalled)
        && spared-- <= 0) {
      isStalled = true;
      while (isStalled) {
        changed.awaitUninterruptibly();
      }
    }
    if (!path.startsWith(directory)) {
      throw new IOException("this node has crashed");
    }
    if (operationsLeft == 0 || (failing != null && failing.matcher(operation).find())) {
      failing = null;
      hasFailed = true;
      throw new IOException("injected failure of " + operation);
    }
    operationsLeft--;
    operations.add(operation);
  }

  List<String> operations() {
    return List.copyOf(operations);
  }

  void stall(String operations) {
    locked(() -> stalling = Pattern.compile(operations));
  }

  /** Later operations overtake the stalled one. */
  void stallOnce(String operation) {
    locked(() -> stallsOnce = true);
    stall(operation);
  }

  /** Lets this many matching operations pass before the stall. */
  void spare(int count) {
    locked(() -> spared = count);
  }

  boolean isStalled() {
    return isStalled;
  }

  void resume() {
    locked(
        () -> {
          stalling = null;
          stallsOnce = false;
          spared = 0;
          isStalled = false;
          changed.signalAll();
        });
  }

  void failOnce(String operation) {
    locked(() -> failing = Pattern.compile(operation));
  }

  /** From then on nothing changes, which fixes the moment of the next crash. */
  void freezeAfter(int operations) {
    locked(() -> operationsLeft = Math.min(operationsLeft, operations));
  }

  boolean hasFailed() {
    return hasFailed;
  }

  /** Cancels the faults that have not struck yet. */
  void disarm() {
    locked(
        () -> {
          failing = null;
          operationsLeft = hasFailed ? operationsLeft : Integer.MAX_VALUE;
          resume();
        });
  }

  /** Unsynced changes stay readable, and a later power cut can still drop them. */
  void kill() {
    crash(() -> {});
  }

  /** See {@link Inode#cutPower}. */
  void cutPower(double survival, Random random) {
    crash(() -> root.cutPower(survival, random));
  }

  /** Flips a bit in the first half of a file, if it still exists. The node may be running. */
  void rot(Path file, Random random) {
    locked(
        () -> {
          if (Files.exists(file) && Files.size(file) > 1) {
            Inode inode = read(file, false);
            inode.rot(random.nextInt(inode.bytes.length / 2));
            Files.write(file, inode.stored(), StandardOpenOption.WRITE);
          }
        });
  }

  /** The files whose path within the data directory matches, in order. */
  List<Path> find(String pattern) {
    List<Path> found = new ArrayList<>();
    locked(() -> collect(root, Path.of(""), found));
    return found.stream()
        .filter(file -> file.toString().matches(pattern))
        .map(directory::resolve)
        .toList();
  }

  private static void collect(Inode inode, Path path, List<Path> found) {
    found.add(path);
    inode.syncedEntries.forEach((name, child) -> collect(child, path.resolve(name), found));
  }

  /** Loses the log, the vote and the state, but not the node's small files. */
  void loseLog() {
    crash(
        () -> {
          root.entries.remove("raft");
          root.sync();
        });
  }

  void wipe() {
    crash(() -> root = new Inode(true));
  }

  /** Puts a durable copy of another data directory in place of this one. */
  void replaceWith(Path other) {
    crash(
        () -> {
          root = read(other, true);
          syncTree(root);
        });
  }

  /** Gives another disk the files as they are now. The node may be running. */
  void copyTo(Disk other) {
    locked(() -> other.replaceWith(directory));
  }

  private static void syncTree(Inode inode) {
    inode.entries.values().forEach(Disk::syncTree);
    inode.sync();
  }

  /** Exchanges the volume and what lies below its mount point, which is empty at first. */
  void switchVolume() {
    crash(
        () -> {
          Inode before = root;
          root = hidden;
          hidden = before;
        });
  }

  private void crash(CheckedRunnable<IOException> loss) {
    locked(
        () -> {
          // What cannot be reached from the root any more has been deleted.
          inodes.values().forEach(inode -> inode.entries.clear());
          read(directory, true);
          loss.run();
          restartOnCopy();
          hasFailed = false;
          disarm();
          observer.accept(DurableState.of(root));
        });
  }

  private Inode read(Path path, boolean isRecursive) throws IOException {
    Inode inode = inode(path);
    if (!inode.isDirectory) {
      inode.load(Files.readAllBytes(path));
      return inode;
    }
    inode.entries.clear();
    try (Stream<Path> children = Files.list(path)) {
      for (Path child : children.toList()) {
        String name = child.getFileName().toString();
        // RocksDB may be changing an unfinished snapshot, which a node deletes at startup anyway.
        if (!UNTRACKED.contains(name) && !name.startsWith(".unfinished")) {
          inode.entries.put(name, isRecursive ? read(child, true) : inode(child));
        }
      }
    }
    return inode;
  }

  private Inode inode(Path path) throws IOException {
    Inode known = inodes.get(key(path));
    return known == null ? track(path, new Inode(Files.isDirectory(path))) : known;
  }

  private Inode track(Path path, Inode inode) throws IOException {
    pins.add(FileChannel.open(path));
    inodes.put(key(path), inode);
    return inode;
  }

  private static Object key(Path path) throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
  }

  private void restartOnCopy() throws IOException {
    unpin();
    directory = home.resolve(Integer.toString(generation++));
    write(root, directory);
  }

  private void write(Inode inode, Path path) throws IOException {
    track(
        inode.isDirectory ? Files.createDirectories(path) : Files.write(path, inode.stored()),
        inode);
    for (Map.Entry<String, Inode> child : inode.entries.entrySet()) {
      write(child.getValue(), path.resolve(child.getKey()));
    }
  }

  private void unpin() throws IOException {
    for (FileChannel pin : pins) {
      pin.close();
    }
    pins.clear();
    inodes.clear();
  }

  private void locked(CheckedRunnable<IOException> action) {
    lock.lock();
    try {
      action.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    FileWatch.forget(this);
    locked(this::unpin);
  }
}
