package io.rialto.node.transport;

/** The bounds of gRPC messages and connections, for clients and for other nodes alike. */
public final class TransportLimits {
  /**
   * A gRPC request, uncompressed. Most methods allow less, as the policy table shows. A larger
   * request fails only its own call.
   *
   * @see "Limits: Nodes"
   */
  public static final int MESSAGE_BYTES_MAX = 1 << 20;

  /**
   * The largest gRPC message that reaches the check for {@link #MESSAGE_BYTES_MAX}. Beyond it the
   * transport gives up on the call by itself, with a less telling status.
   */
  public static final int MESSAGE_BYTES_RECEIVED_MAX = 4 << 20;

  /**
   * The concurrent calls on one connection. Open more connections for more; the Java SDK does so by
   * itself.
   *
   * @see "Limits: Nodes"
   */
  public static final int CALLS_PER_CONNECTION_MAX = 256;

  /**
   * The shortest interval at which a client may send keep-alive pings.
   *
   * @see "Limits: Nodes"
   */
  public static final int KEEP_ALIVE_SECONDS_MIN = 5;

  /** How long a node tries to connect to another before it begins anew. */
  public static final int PEER_CONNECT_MILLIS_MAX = 2_000;

  /** How long a member has to say which addresses it cannot reach. */
  public static final int WAYS_TRIED_MILLIS_MAX = 2 * PEER_CONNECT_MILLIS_MAX;

  /** About the bytes of one ReplyBatch; a single larger reply goes by itself. */
  public static final int REPLY_BATCH_BYTES_MAX = 256 * 1024;

  private TransportLimits() {}
}
