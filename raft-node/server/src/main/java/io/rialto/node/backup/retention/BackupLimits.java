package io.rialto.node.backup.retention;

/** How much log a node retains for backups, and for how many of them. */
public final class BackupLimits {
  /**
   * The Raft log that a node retains for the next backup, beyond what it keeps anyway. The limit
   * keeps a backup that has stopped from filling the disk.
   *
   * @see "Limits: Members, backups and the archive"
   */
  public static final long BACKUP_LOG_BYTES_MAX = 8L << 30;

  /**
   * The share of the disk for that log, if it is less.
   *
   * @see "Limits: Members, backups and the archive"
   */
  public static final int BACKUP_LOG_PERCENT_MAX = 10;

  /**
   * The backup directories for which the nodes retain log and raise alarms. {@code backup --forget}
   * removes one.
   *
   * @see "Limits: Members, backups and the archive"
   */
  public static final int BACKUP_FOLDERS_MAX = 16;

  private BackupLimits() {}
}
