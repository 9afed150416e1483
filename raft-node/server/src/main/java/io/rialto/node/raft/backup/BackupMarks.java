package io.rialto.node.raft.backup;

import io.rialto.files.DurableFiles;
import io.rialto.node.ops.Limits;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One mark for each backup folder, kept in a file. The first mark has the keys that releases with a
 * single mark wrote. Not thread-safe.
 */
final class BackupMarks {
  private static final Logger LOG = LoggerFactory.getLogger(BackupMarks.class);

  private final Path file;
  private List<BackupMark> marks;

  BackupMarks(Path file) throws IOException {
    this.file = file;
    this.marks = read(file);
  }

  /** The one that goes furthest, expired or not. */
  BackupMark latest() {
    return marks.stream()
        .filter(mark -> mark.logIndex() > 0)
        .max(Comparator.comparingLong(BackupMark::logIndex))
        .orElse(BackupMark.NONE);
  }

  /** Those that have not expired. */
  List<BackupMark> current(long nowMillis) {
    return marks.stream().filter(mark -> !mark.hasExpired(nowMillis)).toList();
  }

  /** Takes a good backup's mark, or one without an index from a scheduled backup that failed. */
  void put(BackupMark told, long nowMillis) throws IOException {
    Optional<BackupMark> own = marks.stream().filter(told::isOfSameFolder).findFirst();
    long everyMillis = told.everyMillis();
    if (everyMillis == 0) {
      // One by hand, in between, ends no schedule.
      everyMillis = own.map(BackupMark::everyMillis).orElse(0L);
    }
    BackupMark mark =
        own.filter(known -> known.logIndex() > told.logIndex()).orElse(told).every(everyMillis);
    if (mark.logIndex() == 0 && !mark.isScheduled()) {
      return;
    }
    List<BackupMark> next = new ArrayList<>(marks);
    next.removeIf(old -> told.isOfSameFolder(old) || supersedes(told, old));
    if (told.logIndex() > 0) {
      next.removeIf(old -> old.hasExpired(nowMillis));
    }
    next.sort(
        Comparator.comparing(BackupMark::isScheduled)
            .thenComparingLong(BackupMark::timeMillis)
            .reversed());
    next.add(0, mark);
    write(next.subList(0, Math.min(next.size(), Limits.BACKUP_FOLDERS_MAX)));
  }

  /**
   * Whether a good backup shows that another mark is of the same backups under a former name. A
   * backup by hand into a copy of a folder does not: the original still needs its log.
   */
  private static boolean supersedes(BackupMark taken, BackupMark old) {
    if (taken.logIndex() == 0) {
      return false;
    }
    boolean continues = old.logIndex() > 0 && taken.previousMillis() == old.timeMillis();
    if (taken.isScheduled()) {
      // A service that still fails says so again at its next attempt.
      return continues || old.folder().isEmpty() || old.logIndex() == 0;
    }
    return continues
        && !old.isScheduled()
        && (old.folder().isEmpty() || old.folder().equals(taken.folder()));
  }

  /** Drops the marks of a path on any host, and one that names no folder. */
  void forget(String folder) throws IOException {
    write(
        marks.stream()
            .filter(mark -> !mark.folder().equals(folder) && !mark.folder().isEmpty())
            .toList());
  }

  private static String prefix(int number) {
    return number == 0 ? "" : number + ".";
  }

  private void write(List<BackupMark> next) throws IOException {
    Properties properties = new Properties();
    for (int i = 0; i < next.size(); i++) {
      BackupMark mark = next.get(i);
      properties.setProperty(prefix(i) + "host", mark.host());
      properties.setProperty(prefix(i) + "folder", mark.folder());
      properties.setProperty(prefix(i) + "logIndex", Long.toString(mark.logIndex()));
      properties.setProperty(prefix(i) + "timeMillis", Long.toString(mark.timeMillis()));
      properties.setProperty(prefix(i) + "everyMillis", Long.toString(mark.everyMillis()));
      properties.setProperty(prefix(i) + "previousMillis", Long.toString(mark.previousMillis()));
    }
    DurableFiles.write(file, properties, "How far the backups in each folder go");
    marks = List.copyOf(next);
  }

  /** A damaged file costs no more than the next backup's continuity. */
  private static List<BackupMark> read(Path file) throws IOException {
    Properties properties = new Properties();
    if (Files.exists(file)) {
      try {
        properties.load(
            new StringReader(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
      } catch (IllegalArgumentException damaged) {
        LOG.warn("backup: {} is damaged; the next backup replaces it", file, damaged);
      }
    }
    List<BackupMark> marks = new ArrayList<>();
    for (int i = 0; i < Limits.BACKUP_FOLDERS_MAX; i++) {
      BackupMark mark =
          new BackupMark(
              properties.getProperty(prefix(i) + "host", ""),
              properties.getProperty(prefix(i) + "folder", ""),
              number(properties, prefix(i) + "logIndex"),
              number(properties, prefix(i) + "timeMillis"),
              number(properties, prefix(i) + "everyMillis"),
              number(properties, prefix(i) + "previousMillis"));
      if (mark.logIndex() > 0 || mark.isScheduled()) {
        marks.add(mark);
      }
    }
    return marks;
  }

  private static long number(Properties properties, String name) {
    String text = properties.getProperty(name, "");
    return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
  }
}
