package io.rialto.node.backup.retention;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What one node knows of the cluster's backup folders. It is not in the log, so a node misses what
 * is reported while it is down, and catches up by merging what the others know.
 *
 * <p>Versions order the reports without a wall clock. A report's version is the log index that the
 * node has applied when it arrives, or else one more than any version that the node knows.
 */
public record KnownMarks(List<BackupMark> marks, List<MarkRemoval> removals) {
  /** Beyond it the oldest go, and those of forgotten folders last. */
  static final int REMOVALS_MAX = 256;

  /** The marks that give way last come first. */
  static final Comparator<BackupMark> BY_IMPORTANCE =
      Comparator.comparing(BackupMark::isScheduled)
          .thenComparingLong(BackupMark::timeMillis)
          .reversed()
          .thenComparing(BackupMark::folder)
          .thenComparing(BackupMark::host);

  private static final Comparator<BackupMark> BY_PROGRESS =
      Comparator.comparingLong(BackupMark::logIndex)
          .thenComparingLong(BackupMark::version)
          .thenComparingLong(BackupMark::everyMillis);

  public KnownMarks {
    marks = List.copyOf(marks);
    removals =
        onePerFolder(
                removals, removal -> List.of(removal.host(), removal.folder()), MarkRemoval::merge)
            .sorted(
                Comparator.comparing(MarkRemoval::isForgetting)
                    .thenComparingLong(MarkRemoval::version)
                    .reversed()
                    .thenComparing(MarkRemoval::folder)
                    .thenComparing(MarkRemoval::host))
            .limit(REMOVALS_MAX)
            .toList();
  }

  /** For a report that arrives when the log has reached an index. */
  long nextVersion(long logIndex) {
    return LongStream.concat(
            marks.stream().mapToLong(BackupMark::version),
            removals.stream().mapToLong(MarkRemoval::version))
        .map(version -> version + 1)
        .reduce(Math.max(1, logIndex), Math::max);
  }

  /** Of each folder the mark that goes furthest, unless either side has removed it since. */
  KnownMarks merge(KnownMarks other) {
    List<MarkRemoval> allRemovals =
        Stream.concat(removals.stream(), other.removals.stream()).toList();
    List<BackupMark> live =
        Stream.concat(marks.stream(), other.marks.stream())
            .filter(mark -> allRemovals.stream().noneMatch(removal -> removal.removes(mark)))
            .toList();
    return new KnownMarks(
        onePerFolder(live, mark -> List.of(mark.host(), mark.folder()), KnownMarks::further)
            .sorted(BY_IMPORTANCE)
            .limit(BackupLimits.BACKUP_FOLDERS_MAX)
            .toList(),
        allRemovals);
  }

  /** A schedule is never lost: only a removal ends it. */
  private static BackupMark further(BackupMark one, BackupMark other) {
    BackupMark further = BinaryOperator.maxBy(BY_PROGRESS).apply(one, other);
    return further
        .every(
            further.isScheduled()
                ? further.everyMillis()
                : Math.max(one.everyMillis(), other.everyMillis()))
        .withVersion(Math.max(one.version(), other.version()));
  }

  private static <T> Stream<T> onePerFolder(
      Collection<T> all, Function<T, List<String>> folder, BinaryOperator<T> merge) {
    return all.stream()
        .collect(Collectors.toMap(folder, Function.identity(), merge))
        .values()
        .stream();
  }
}
