package io.rialto.node.ingress.call;

/**
 * One row of the {@code PolicyTable}.
 *
 * @param requestBytesMax the largest request message, uncompressed
 * @param callsMax calls that one node serves at once
 * @param callsPerCallerMax those of one user, or without a login of one address; administrators and
 *     nodes are exempt
 */
public record Policy(
    Audience audience, Route route, int requestBytesMax, int callsMax, int callsPerCallerMax) {

  /**
   * Who may call a method. While authentication is disabled, everybody but a {@linkplain
   * io.rialto.node.transport.Origin#isStranger stranger} is an administrator.
   */
  public enum Audience {
    /**
     * Anyone; a token is ignored. Each call inside {@code Batches/Run} has its own token and must
     * pass its own row.
     */
    PUBLIC,
    /**
     * A caller with a valid token or with none. {@code WhoAmI} also answers a caller whose token is
     * invalid.
     */
    ANYONE,
    /** Anyone, while sign-up is enabled. */
    SIGN_UP,
    /** Any user who is logged in. */
    USER,
    /**
     * The user whom the request names, or an administrator. A viewer may also read and watch any
     * account, but not dump its audit log.
     */
    OWNER,
    /** A viewer or an administrator. */
    VIEWER,
    /** An operator or an administrator. */
    OPERATOR,
    /** Only an administrator. */
    ADMINISTRATOR,
    /** A connection with a node's certificate, or anyone if the cluster has no TLS. */
    NODE
  }

  /** Which node answers. */
  public enum Route {
    /** A follower forwards the call. */
    LEADER,
    /** A read that a follower forwards only if its consistency needs the leader. */
    BY_CONSISTENCY,
    /** A read of the state that the called node has. */
    REPLICA,
    /** About the called node, or its connection. */
    LOCAL;

    /** Whether a replica without a quorum may answer it. */
    public boolean mayBeStale() {
      return this == BY_CONSISTENCY || this == REPLICA;
    }
  }
}
