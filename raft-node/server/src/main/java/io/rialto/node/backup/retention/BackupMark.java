package io.rialto.node.backup.retention;

import java.util.concurrent.TimeUnit;

/**
 * How far the latest good backup in one folder goes.
 *
 * @param folder its path on the host; both are empty for backups by releases that name no folder
 * @param logIndex of its last entry; 0 if there never was one
 * @param timeMillis when it was taken, in milliseconds since 1970
 * @param everyMillis how soon the next one was to follow; 0 if nobody said
 * @param previousMillis when the folder's backup before it was taken; 0 if there was none
 * @param version see {@link KnownMarks}
 */
public record BackupMark(
    String host,
    String folder,
    long logIndex,
    long timeMillis,
    long everyMillis,
    long previousMillis,
    long version) {
  /** How long log is kept for a folder that has had one backup, without a schedule. */
  static final int BACKUP_TRIAL_DAYS = 8;

  /** The same for a folder that has had several. */
  private static final int BACKUP_UNSCHEDULED_DAYS = 35;

  static final BackupMark NONE = new BackupMark("", "", 0, 0, 0, 0);

  /** As a backup reports it: without a version. */
  public BackupMark(
      String host,
      String folder,
      long logIndex,
      long timeMillis,
      long everyMillis,
      long previousMillis) {
    this(host, folder, logIndex, timeMillis, everyMillis, previousMillis, 0);
  }

  BackupMark every(long millis) {
    return new BackupMark(host, folder, logIndex, timeMillis, millis, previousMillis, version);
  }

  BackupMark withVersion(long next) {
    return new BackupMark(host, folder, logIndex, timeMillis, everyMillis, previousMillis, next);
  }

  boolean isScheduled() {
    return everyMillis > 0;
  }

  /** A single backup by hand promises no other, so its gaps are no alarm. */
  boolean isTrial() {
    return !isScheduled() && previousMillis == 0 && !folder.isEmpty();
  }

  /** A schedule never expires: that its backups have stopped is an alarm. */
  boolean hasExpired(long nowMillis) {
    int days = isTrial() ? BACKUP_TRIAL_DAYS : BACKUP_UNSCHEDULED_DAYS;
    return !isScheduled() && nowMillis - timeMillis > TimeUnit.DAYS.toMillis(days);
  }

  boolean isOfSameFolder(BackupMark other) {
    return host.equals(other.host) && folder.equals(other.folder);
  }

  /** What an alarm ends with. */
  String advice() {
    return folder.isEmpty()
        ? ""
        : " (folder "
            + folder
            + " on "
            + host
            + "; if it is no longer in use: rialto backup "
            + folder
            + " --forget)";
  }
}
