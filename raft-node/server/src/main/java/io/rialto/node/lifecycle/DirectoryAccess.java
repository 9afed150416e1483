package io.rialto.node.lifecycle;

import io.rialto.node.directory.DataFile;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.store.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/**
 * Whether this process may use a data directory, and is the only one that does. Ratis finds out
 * too, but only after the node has repaired its log, and with a stack trace.
 */
final class DirectoryAccess {
  private static final String LOCK = DataFile.NODE_LOCK.fileName();

  private DirectoryAccess() {}

  /** Throws {@link AccessDeniedException} for the first part of the log or state that is closed. */
  static void requirePermissions(Path directory) throws IOException {
    require(directory, AccessMode.READ, AccessMode.WRITE);
    for (DataFile part : List.of(DataFile.RAFT, DataFile.LIVE)) {
      Files.walkFileTree(
          part.in(directory),
          Set.of(FileVisitOption.FOLLOW_LINKS),
          Integer.MAX_VALUE,
          new PermissionCheck());
    }
  }

  private static final class PermissionCheck extends SimpleFileVisitor<Path> {
    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
        throws AccessDeniedException {
      require(directory, AccessMode.WRITE);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
        throws AccessDeniedException {
      require(file, AccessMode.READ);
      String name = file.getFileName().toString();
      // Most other files are only ever replaced or deleted.
      if (name.startsWith("log_inprogress") || name.endsWith(".lock") || name.equals("LOCK")) {
        require(file, AccessMode.WRITE);
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure)
        throws AccessDeniedException {
      if (failure instanceof AccessDeniedException denied && !file.endsWith("lost+found")) {
        throw denied;
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path directory, IOException damage) {
      return FileVisitResult.CONTINUE;
    }
  }

  private static void require(Path file, AccessMode... modes) throws AccessDeniedException {
    try {
      file.getFileSystem().provider().checkAccess(file, modes);
    } catch (AccessDeniedException denied) {
      throw denied;
    } catch (IOException missingOrDamaged) {
      // The part of the node that needs the file creates or repairs it.
    }
  }

  /** Keeps other nodes off the directory until the result is closed, or this process ends. */
  static Closeable lock(Path directory, String clusterId) throws IOException {
    FileChannel file =
        FileChannel.open(
            directory.resolve(LOCK),
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
            PrivateFiles.FILE);
    try {
      // A node of an earlier release holds only Ratis's lock.
      if (!tryLock(file) || StoredReplica.isInUse(StoredReplica.group(directory, clusterId))) {
        throw new IOException(
            "another node is running on "
                + directory
                + ": stop it, or give this one another --data");
      }
      return file;
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  private static boolean tryLock(FileChannel file) throws IOException {
    try {
      return file.tryLock() != null;
    } catch (OverlappingFileLockException byThisProcess) {
      return false;
    }
  }

  /** Names the file, or the directory that hides it, with its owner and this process's user. */
  static String explain(AccessDeniedException denied) {
    String user = System.getProperty("user.name");
    Path file = Path.of(denied.getFile()).toAbsolutePath();
    while (!Files.exists(file) && file.getParent() != null) {
      file = file.getParent();
    }
    try {
      PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
      String owner = attributes.owner().getName();
      return "permission denied: %s belongs to %s (%s), and this node runs as %s: %s"
          .formatted(
              file,
              owner,
              PosixFilePermissions.toString(attributes.permissions()),
              user,
              owner.equals(user)
                  ? "correct the permissions with chmod"
                  : "give that user the whole data directory with chown -R, and access to the path above it");
    } catch (IOException ownerUnknown) {
      return "permission denied: " + denied.getFile() + ", and this node runs as " + user;
    }
  }
}
