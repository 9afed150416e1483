package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import java.io.Closeable;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Lets one {@code cluster up} at a time work on a cluster directory. The lock is kept outside of
 * it, since it may not exist yet: each directory has one byte of a shared file.
 */
final class StartLock {

  private StartLock() {}

  /** Holds the lock until the result is closed or this process ends. */
  static Closeable take(Path state, Path cluster) throws IOException {
    // Each user has a file, since one that a start with sudo has left could not be locked.
    String user = URLEncoder.encode(System.getProperty("user.name"), StandardCharsets.UTF_8);
    Path file = Files.createDirectories(state).resolve("up-" + user + ".lock");
    long position = Integer.toUnsignedLong(cluster.toFile().getCanonicalPath().hashCode());
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (!tryLock(channel, position)) {
      channel.close();
      throw new ClusterException(
          "another cluster up is starting " + cluster + ": wait for it to end");
    }
    return channel;
  }

  private static boolean tryLock(FileChannel channel, long position) throws IOException {
    try {
      return channel.tryLock(position, 1, false) != null;
    } catch (OverlappingFileLockException heldByThisProcess) {
      return false;
    }
  }
}
