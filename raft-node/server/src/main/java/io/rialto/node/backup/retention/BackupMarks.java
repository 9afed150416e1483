package io.rialto.node.backup.retention;

import io.rialto.files.DurableFiles;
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
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One mark for each backup folder, kept in a file. The first mark has the keys that releases with a
 * single mark wrote, and releases without versions and removals ignore their keys. Not thread-safe.
 *
 * <p>The file, {@code latest}, has the newest backup of each folder, the folders that were
 * forgotten or moved, and the last entry that was deleted before a backup had it.
 */
final class BackupMarks {
  private static final Logger LOG = LoggerFactory.getLogger(BackupMarks.class);

  private static final String REMOVAL = "removal.";
  private static final String LOST_INDEX = "lostIndex";

  private final Path file;
  private KnownMarks known;
  private long lostIndex;

  BackupMarks(Path file) throws IOException {
    this.file = file;
    Properties properties = read(file);
    known = new KnownMarks(marksIn(properties), removalsIn(properties));
    lostIndex = number(properties, LOST_INDEX);
  }

  KnownMarks known() {
    return known;
  }

  /** The last entry that this node let go before a backup had it; 0 if there is none. */
  long lostIndex() {
    return lostIndex;
  }

  /** Holds until the next restart even if it cannot be written. */
  void lostThrough(long index) throws IOException {
    lostIndex = index;
    write(known);
  }

  /** The one that goes furthest, expired or not. */
  BackupMark latest() {
    return known.marks().stream()
        .filter(mark -> mark.logIndex() > 0)
        .max(Comparator.comparingLong(BackupMark::logIndex))
        .orElse(BackupMark.NONE);
  }

  /** Those that have not expired. */
  List<BackupMark> current(long nowMillis) {
    return known.marks().stream().filter(mark -> !mark.hasExpired(nowMillis)).toList();
  }

  /**
   * Takes a good backup's mark, or one without an index from a scheduled backup that failed.
   *
   * @param appliedIndex the last entry that this node has applied
   */
  void put(BackupMark told, long appliedIndex, long nowMillis) throws IOException {
    long version = known.nextVersion(Math.max(appliedIndex, told.logIndex()));
    Optional<BackupMark> own = known.marks().stream().filter(told::isOfSameFolder).findFirst();
    long everyMillis = told.everyMillis();
    if (everyMillis == 0) {
      // One by hand, in between, ends no schedule.
      everyMillis = own.map(BackupMark::everyMillis).orElse(0L);
    }
    BackupMark mark =
        own.filter(old -> old.logIndex() > told.logIndex())
            .orElse(told)
            .every(everyMillis)
            .withVersion(version);
    if (mark.logIndex() == 0 && !mark.isScheduled()) {
      return;
    }
    List<BackupMark> next = new ArrayList<>();
    List<MarkRemoval> removals = new ArrayList<>(known.removals());
    next.add(mark);
    for (BackupMark old : known.marks().stream().sorted(KnownMarks.BY_IMPORTANCE).toList()) {
      // An expired mark leaves no removal, so that one node's wrong clock ends none elsewhere.
      if (told.isOfSameFolder(old) || (told.logIndex() > 0 && old.hasExpired(nowMillis))) {
        continue;
      }
      if (supersedes(told, old) || next.size() == BackupLimits.BACKUP_FOLDERS_MAX) {
        removals.add(MarkRemoval.of(old, version));
      } else {
        next.add(old);
      }
    }
    write(new KnownMarks(next, removals));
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
  void forget(String folder, long appliedIndex) throws IOException {
    long version = known.nextVersion(appliedIndex);
    write(
        known.merge(
            new KnownMarks(
                List.of(),
                List.of(
                    MarkRemoval.forgetting(folder, version),
                    MarkRemoval.forgetting("", version)))));
  }

  /** Adds what another node knows. Returns whether that was anything new. */
  boolean learn(KnownMarks other, long nowMillis) throws IOException {
    List<BackupMark> current =
        other.marks().stream().filter(mark -> !mark.hasExpired(nowMillis)).toList();
    KnownMarks merged = known.merge(new KnownMarks(current, other.removals()));
    boolean isNew =
        !Set.copyOf(merged.marks()).equals(Set.copyOf(known.marks()))
            || !merged.removals().equals(known.removals());
    if (isNew) {
      write(merged);
    }
    return isNew;
  }

  private static String prefix(int number) {
    return number == 0 ? "" : number + ".";
  }

  private void write(KnownMarks next) throws IOException {
    Properties properties = new Properties();
    for (int i = 0; i < next.marks().size(); i++) {
      BackupMark mark = next.marks().get(i);
      properties.setProperty(prefix(i) + "host", mark.host());
      properties.setProperty(prefix(i) + "folder", mark.folder());
      properties.setProperty(prefix(i) + "logIndex", Long.toString(mark.logIndex()));
      properties.setProperty(prefix(i) + "timeMillis", Long.toString(mark.timeMillis()));
      properties.setProperty(prefix(i) + "everyMillis", Long.toString(mark.everyMillis()));
      properties.setProperty(prefix(i) + "previousMillis", Long.toString(mark.previousMillis()));
      properties.setProperty(prefix(i) + "version", Long.toString(mark.version()));
    }
    for (int i = 0; i < next.removals().size(); i++) {
      MarkRemoval removal = next.removals().get(i);
      properties.setProperty(REMOVAL + prefix(i) + "host", removal.host());
      properties.setProperty(REMOVAL + prefix(i) + "folder", removal.folder());
      properties.setProperty(REMOVAL + prefix(i) + "logIndex", Long.toString(removal.logIndex()));
      properties.setProperty(REMOVAL + prefix(i) + "version", Long.toString(removal.version()));
    }
    properties.setProperty(LOST_INDEX, Long.toString(lostIndex));
    DurableFiles.write(file, properties, "How far the backups in each folder go");
    known = next;
  }

  /** A damaged file costs no more than the next backup's continuity. */
  private static Properties read(Path file) throws IOException {
    Properties properties = new Properties();
    if (Files.exists(file)) {
      try {
        properties.load(
            new StringReader(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
      } catch (IllegalArgumentException damaged) {
        LOG.warn("backup: {} is damaged; the next backup replaces it", file, damaged);
      }
    }
    return properties;
  }

  private static List<BackupMark> marksIn(Properties properties) {
    List<BackupMark> marks = new ArrayList<>();
    for (int i = 0; i < BackupLimits.BACKUP_FOLDERS_MAX; i++) {
      BackupMark mark =
          new BackupMark(
              properties.getProperty(prefix(i) + "host", ""),
              properties.getProperty(prefix(i) + "folder", ""),
              number(properties, prefix(i) + "logIndex"),
              number(properties, prefix(i) + "timeMillis"),
              number(properties, prefix(i) + "everyMillis"),
              number(properties, prefix(i) + "previousMillis"),
              number(properties, prefix(i) + "version"));
      if (mark.logIndex() > 0 || mark.isScheduled()) {
        marks.add(mark);
      }
    }
    return marks;
  }

  private static List<MarkRemoval> removalsIn(Properties properties) {
    return IntStream.range(0, KnownMarks.REMOVALS_MAX)
        .mapToObj(i -> REMOVAL + prefix(i))
        // Without its host, a removal would hold for every host.
        .filter(key -> properties.containsKey(key + "host"))
        .map(
            key ->
                new MarkRemoval(
                    properties.getProperty(key + "host"),
                    properties.getProperty(key + "folder", ""),
                    number(properties, key + "logIndex"),
                    number(properties, key + "version")))
        .toList();
  }

  private static long number(Properties properties, String name) {
    String text = properties.getProperty(name, "");
    return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
  }
}
