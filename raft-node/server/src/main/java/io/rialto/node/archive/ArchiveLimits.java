package io.rialto.node.archive;

/** The bounds of the archive's segments, cache and retries. */
public final class ArchiveLimits {
  /**
   * The events in an archive segment, uncompressed. A segment ends with the stretch in which it
   * passes this size.
   */
  public static final int SEGMENT_BYTES = 16 << 20;

  /** The archive objects that a node caches on its disk for readers. */
  public static final int ARCHIVE_CACHE_BYTES = 256 << 20;

  /**
   * The rate at which a node downloads from the archive, for all readers together.
   *
   * @see "Limits: Members, backups and the archive"
   */
  public static final int ARCHIVE_READ_BYTES_PER_SECOND = 32 << 20;

  /** How often a node looks whether the archive has work for it. */
  public static final int ARCHIVE_LOOK_MILLIS = 250;

  /** After a failure the pause doubles from a second up to this. */
  public static final int ARCHIVE_RETRY_MILLIS_MAX = 30_000;

  /** Restores that are advanced in one turn, and shown in the archive's status. */
  public static final int RESTORES_AT_ONCE = 100;

  private ArchiveLimits() {}
}
