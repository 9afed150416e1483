package io.rialto.node.store;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Tells lost or changed data from other failures. A new copy helps against the first. It does not
 * help against a full disk, a missing permission or a failing fsync.
 */
public final class Corruption {
  /** EIO in the words of glibc and macOS, or of musl. */
  private static final Pattern EIO = Pattern.compile("(Input/output|I/O) error");

  /**
   * RocksDB reports a missing file, an unreadable sector and a shortened manifest with other codes.
   */
  private static final Pattern LOST =
      Pattern.compile(
          "(\\.sst|MANIFEST-\\d+|OPTIONS-\\d+): No such file or directory|While pread .*"
              + EIO.pattern()
              + "|Column family not found");

  private Corruption() {}

  /** Whether damaged data is the root cause of a failure. */
  public static boolean caused(Throwable failure) {
    Throwable root = Throwables.getRootCause(failure);
    if (root instanceof RocksDBException rocks) {
      return (rocks.getStatus() != null && rocks.getStatus().getCode() == Status.Code.Corruption)
          || LOST.matcher(String.valueOf(rocks.getMessage())).find();
    }
    return root instanceof SnapshotDamagedException
        || Throwables.getCausalChain(failure).stream()
            .anyMatch(DamagedFileException.class::isInstance);
  }

  /** Whether a failed read says that the disk has lost a sector (EIO). */
  public static boolean isUnreadable(IOException failure) {
    return EIO.matcher(String.valueOf(failure.getMessage())).find();
  }
}
