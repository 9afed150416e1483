package io.rialto.node.backup;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.rialto.node.raft.ratis.LogFiles;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.proto.cluster.BackupFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks files against their checksums. It reads a file again only if its size or time has changed,
 * so bit rot takes a new instance to be found. For one thread.
 */
final class FileChecks {
  private final Map<Version, Optional<String>> checked = new HashMap<>();

  private record Version(String name, Object key, long bytes, FileTime modified) {}

  @FunctionalInterface
  private interface Check {
    Optional<String> fault() throws IOException;
  }

  /** What is wrong with a checkpoint's file, as the rest of a sentence that names it. */
  Optional<String> fault(Path file, BackupFile wanted) throws IOException {
    return fault(
        file,
        () -> {
          byte[] hash = MoreFiles.asByteSource(file).hash(Hashing.sha256()).asBytes();
          return Arrays.equals(hash, wanted.getSha256().toByteArray())
              ? Optional.empty()
              : Optional.of("is damaged: its SHA-256 is wrong");
        });
  }

  /** The same for a piece of the log. */
  Optional<String> fault(LogSegment segment) throws IOException {
    return fault(segment.file(), () -> LogFiles.fault(segment));
  }

  private Optional<String> fault(Path file, Check check) throws IOException {
    try {
      BasicFileAttributes is = Files.readAttributes(file, BasicFileAttributes.class);
      Version version =
          new Version(
              file.getFileName().toString(), is.fileKey(), is.size(), is.lastModifiedTime());
      if (!checked.containsKey(version)) {
        checked.put(version, check.fault());
      }
      return checked.get(version);
    } catch (NoSuchFileException e) {
      return Optional.of("is missing");
    } catch (AccessDeniedException notDamage) {
      throw notDamage;
    } catch (IOException badSector) {
      return Optional.of("cannot be read: " + BackupMain.reason(badSector));
    }
  }
}
