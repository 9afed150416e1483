package io.rialto.node.backup;

import com.google.protobuf.TextFormat;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupRange;
import io.rialto.proto.cluster.BackupRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * A backup's record on disk: protobuf text, below a comment with its checksum. Records of earlier
 * releases lack the comment, so their values are checked for plausibility as well.
 */
final class RecordFile {
  static final int FORMAT = 1;

  private static final String CHECKSUM = "# crc32c ";
  private static final int HASH_BYTES = 32;
  private static final int INDEX_DIGITS = 19;
  private static final Pattern PLAIN_NAME = Pattern.compile("(?!\\.\\.?$)[^/\\x00]+");

  private RecordFile() {}

  /** The file holds no record. */
  static final class DamagedException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedException(String why, Throwable cause) {
      super("is damaged: " + why, cause);
    }
  }

  static String name(BackupRecord record, String suffix) {
    return String.format(Locale.ROOT, "%019d", record.getContents().getLastLogIndex()) + suffix;
  }

  static boolean isNamed(Path file, String suffix) {
    return file.getFileName().toString().matches("0\\d{18}" + Pattern.quote(suffix));
  }

  /** The backup's last entry, by the file's name. */
  static long lastIndex(Path file) {
    return Long.parseLong(file.getFileName().toString().substring(0, INDEX_DIGITS));
  }

  static byte[] bytes(BackupRecord record) {
    String text = TextFormat.printer().printToString(record);
    return (checksum(text) + text).getBytes(StandardCharsets.UTF_8);
  }

  /** Whether a release wrote it that also leaves a pending record for an unfinished backup. */
  static boolean hasChecksum(Path file) throws IOException {
    return text(file).startsWith(CHECKSUM);
  }

  private static String checksum(String text) {
    CRC32C crc = new CRC32C();
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    return String.format(Locale.ROOT, "%s%08x", CHECKSUM, crc.getValue()) + "\n";
  }

  /**
   * Reads and checks one.
   *
   * @throws DamagedException if it is damaged
   * @throws IOException if it is gone or may not be read, or a later release wrote it
   */
  static BackupRecord read(Path file) throws IOException {
    String text = text(file);
    if (text.startsWith(CHECKSUM)
        && !text.startsWith(checksum(text.substring(text.indexOf('\n') + 1)))) {
      throw new DamagedException("its checksum is wrong", null);
    }
    BackupRecord.Builder read = BackupRecord.newBuilder();
    try {
      TextFormat.Parser.newBuilder().setAllowUnknownFields(true).build().merge(text, read);
    } catch (TextFormat.ParseException e) {
      throw new DamagedException("line " + e.getLine() + " cannot be parsed", e);
    }
    if (read.getFormat() > FORMAT) {
      throw new IOException(
          file + " has format " + read.getFormat() + ", this version reads " + FORMAT);
    }
    if (read.getFormat() != FORMAT
        || read.getContents().getLastLogIndex() != lastIndex(file)
        || !isPlausible(read.getContents())
        || !read.getLostLogList().stream().allMatch(RecordFile::isPlausible)
        || text.indexOf('\uFFFD') >= 0) {
      throw new DamagedException("it does not describe a backup up to " + lastIndex(file), null);
    }
    return read.build();
  }

  private static String text(Path file) throws IOException {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (AccessDeniedException | NoSuchFileException notDamage) {
      throw notDamage;
    } catch (IOException badSector) {
      throw new DamagedException("it cannot be read: " + BackupMain.reason(badSector), badSector);
    }
  }

  /** Names in it become paths, so none may lead out of its directory. */
  static boolean isPlausible(BackupContents contents) {
    return contents.getHash().size() == HASH_BYTES
        && isIndex(contents.getCheckpoint().getLogIndex())
        && isIndex(contents.getFirstLogIndex())
        && contents.getMembersCount() > 0
        && contents.getMembersList().stream().allMatch(PLAIN_NAME.asMatchPredicate())
        && contents.getCheckpoint().getFilesCount() > 0
        && contents.getCheckpoint().getFilesList().stream().allMatch(RecordFile::isPlausible);
  }

  private static boolean isPlausible(BackupRange range) {
    return isIndex(range.getFirstLogIndex()) && isIndex(range.getLastLogIndex());
  }

  /** Ranges of indexes are computed with signed numbers, which must not overflow. */
  private static boolean isIndex(long index) {
    return index >= 0 && index < Long.MAX_VALUE;
  }

  private static boolean isPlausible(BackupFile file) {
    return file.getSha256().size() == HASH_BYTES && PLAIN_NAME.matcher(file.getName()).matches();
  }
}
