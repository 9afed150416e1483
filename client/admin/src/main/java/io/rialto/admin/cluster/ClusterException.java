package io.rialto.admin.cluster;

import java.io.IOException;

/** What a cluster could not do; the message is for users and says what to do about it. */
public sealed class ClusterException extends IOException {

  private static final long serialVersionUID = 1L;

  public ClusterException(String message) {
    super(message);
  }

  public ClusterException(String message, Throwable cause) {
    super(message, cause);
  }

  /** A member ended during a wait. It may have been started again since. */
  public static final class MemberEnded extends ClusterException {

    private static final long serialVersionUID = 1L;

    public MemberEnded(String message) {
      super(message);
    }
  }
}
