package io.rialto.node.backup;

import io.rialto.node.store.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Temporary directories for {@link Mirror}s. One is as large as all backups, so none may be left.
 */
final class MirrorDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(MirrorDirectory.class);
  private static final String PREFIX = "rialto-s3-copy-";
  private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,18})-\\d+");

  private MirrorDirectory() {}

  /** A new one that goes with this process. Those of this user's killed processes go now. */
  static Path create() throws IOException {
    Path own = Files.createTempDirectory(PREFIX + ProcessHandle.current().pid() + "-");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(own), "delete-copy"));
    for (Path other : Directories.inside(own.getParent())) {
      Matcher name = NAME.matcher(other.getFileName().toString());
      if (name.matches()
          && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()
          && Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
          && Files.getOwner(other).equals(Files.getOwner(own))) {
        delete(other);
      }
    }
    return own;
  }

  private static void delete(Path directory) {
    try {
      Directories.deleteFully(directory);
    } catch (IOException e) {
      LOG.debug("{} stays until the next run", directory, e);
    }
  }
}
