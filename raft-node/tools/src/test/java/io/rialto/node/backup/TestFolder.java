package io.rialto.node.backup;

import static io.rialto.node.backup.RecordedCluster.TRADING;

import com.google.common.hash.Hashing;
import io.rialto.node.ReleasedData;
import io.rialto.node.archive.objects.FolderStore;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.raft.apply.ReplayedState;
import io.rialto.node.store.FragileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A backup folder, and what the subcommands do with it. */
final class TestFolder {
  /** After the released backups. A backup at entry n is taken n days later. */
  private static final Instant EPOCH = Instant.parse("2027-01-01T00:00:00Z");

  final Path root;
  final List<String> remarks = new ArrayList<>();

  /** Whether the folder stands for a bucket, which is used only through a {@link Mirror}. */
  private final boolean isBucket;

  TestFolder(Path root) {
    this(root, false);
  }

  private TestFolder(Path root, boolean isBucket) {
    this.root = root;
    this.isBucket = isBucket;
  }

  TestFolder asBucket() {
    return new TestFolder(root, true);
  }

  private Mirror mirror() throws IOException {
    return new Mirror(new FolderStore(root), Files.createTempDirectory(root.getParent(), "copy-"));
  }

  private BackupFolder toWrite() throws IOException {
    return isBucket ? new BackupFolder(mirror()) : new BackupFolder(root);
  }

  private BackupFolder toRead() throws IOException {
    if (!isBucket) {
      return new BackupFolder(root);
    }
    Mirror mirror = mirror();
    mirror.pull();
    return new BackupFolder(mirror);
  }

  /** As release 9b0dc7b left it after its backups up to 55 and 151. */
  static TestFolder releasedUpTo151(Path root) throws IOException {
    BackupFolder folder = new BackupFolder(ReleasedData.unpack("backup.zip", root));
    Files.move(
        root.resolve("backups/0000000000000000256.txt"),
        root.resolve("backups/0000000000000000256.del"));
    new Pruning(folder).tidy();
    return new TestFolder(root);
  }

  TestFolder copyTo(Path other) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.toList()) {
        Files.copy(path, other.resolve(root.relativize(path)));
      }
    }
    return new TestFolder(other, isBucket);
  }

  TestFolder on(FragileDisk disk) {
    return new TestFolder(disk.path(root));
  }

  void write(Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = root.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
  }

  /** A hash of each file, by its path in the folder. */
  SortedMap<String, String> files() throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        files.put(
            root.relativize(file).toString(),
            Hashing.sha256().hashBytes(Files.readAllBytes(file)).toString());
      }
    }
    return files;
  }

  Backup.Taken backUp(Sources node) throws IOException {
    return backUp(node, null);
  }

  Backup.Taken backUp(Sources node, Duration keep) throws IOException {
    return backUp(node, keep, dayOf(node.members().get(0).status().getAppliedLogIndex()));
  }

  static Instant dayOf(long index) {
    return EPOCH.plus(Duration.ofDays(index));
  }

  Backup.Taken backUp(Sources node, Duration keep, Instant now) throws IOException {
    Clock clock = Clock.fixed(now, ZoneOffset.UTC);
    return new Backup(toWrite(), TRADING, node, new FileChecks(), clock, remarks::add).take(keep);
  }

  FolderCheck verify() throws IOException {
    return FolderCheck.of(toRead(), TRADING, root.resolveSibling("verifying"));
  }

  Inventory inventory() throws IOException {
    return Inventory.of(toRead(), new FileChecks());
  }

  Restoration restoration() throws IOException {
    return new Restoration(toRead(), TRADING, remarks::add);
  }

  AppliedMark restore(Moment moment) throws IOException {
    return restoration().at(moment, root.resolveSibling("restoring"), ReplayedState::applied);
  }

  AppliedMark restore(long index) throws IOException {
    return restore(new Moment(index, Long.MAX_VALUE));
  }
}
