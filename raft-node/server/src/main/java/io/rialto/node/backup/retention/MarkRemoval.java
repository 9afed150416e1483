package io.rialto.node.backup.retention;

/**
 * A tombstone: says that a folder's mark was removed, so that a node which was down meanwhile
 * cannot bring it back.
 *
 * @param host empty if the folder was forgotten, which holds for every host and every log index
 * @param logIndex how far the removed mark went; one that goes further stays
 * @param version see {@link KnownMarks}; a mark of this version or a later one stays
 */
public record MarkRemoval(String host, String folder, long logIndex, long version) {
  static MarkRemoval forgetting(String folder, long version) {
    return new MarkRemoval("", folder, 0, version);
  }

  static MarkRemoval of(BackupMark mark, long version) {
    return new MarkRemoval(mark.host(), mark.folder(), mark.logIndex(), version);
  }

  boolean isForgetting() {
    return host.isEmpty();
  }

  boolean removes(BackupMark mark) {
    return folder.equals(mark.folder())
        && mark.version() < version
        && (isForgetting() || (host.equals(mark.host()) && mark.logIndex() <= logIndex));
  }

  /** With another removal of the same folder. */
  MarkRemoval merge(MarkRemoval other) {
    return new MarkRemoval(
        host, folder, Math.max(logIndex, other.logIndex), Math.max(version, other.version));
  }
}
