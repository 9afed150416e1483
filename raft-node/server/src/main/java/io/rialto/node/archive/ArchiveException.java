package io.rialto.node.archive;

/** The archive cannot give what a reader needs. The message names the object. */
public final class ArchiveException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public enum Kind {
    /** Missing or damaged: asking again does not help. */
    LOST,
    /** The retention period has deleted it. */
    DELETED,
    UNREACHABLE,
    /** It has to be restored from cold storage first. */
    COLD
  }

  private final Kind kind;
  private final long lostUpToIndex;

  ArchiveException(Kind kind, String message, Throwable cause) {
    this(kind, message, cause, 0);
  }

  ArchiveException(Kind kind, String message, Throwable cause, long lostUpToIndex) {
    super(message, cause);
    this.lostUpToIndex = lostUpToIndex;
    this.kind = kind;
  }

  void rethrowUnless(Kind handled) {
    if (kind != handled) {
      throw this;
    }
  }

  public Kind kind() {
    return kind;
  }

  /** The last log index of the gap that an {@link AuditHistory} has met; else 0. */
  public long lostUpToIndex() {
    return lostUpToIndex;
  }
}
