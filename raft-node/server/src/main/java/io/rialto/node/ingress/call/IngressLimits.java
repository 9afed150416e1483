package io.rialto.node.ingress.call;

import io.rialto.metrics.GrpcConnections;

/** The bounds of connections, calls and unsent replies at the public port. */
public final class IngressLimits {
  /** The unary calls in one batch of a gateway or of the Java SDK. */
  public static final int BATCHED_CALLS_MAX = 64;

  /**
   * The connections to the client port, which is more than there are sessions. A low open-file
   * limit or a small heap lowers it, and the metric {@code rialto_connections_limit} shows the
   * result. One more is closed at once.
   *
   * @see "Limits: Nodes"
   */
  public static final int CLIENT_CONNECTIONS_MAX = 16_384;

  /**
   * The heap that a node must have for each connection to its client port. A heap of 512 MB allows
   * about 8,000.
   *
   * @see "Limits: Nodes"
   */
  public static final int CONNECTION_HEAP_BYTES = GrpcConnections.HEAP_BYTES_EACH;

  /**
   * How long a client's connection stays open without a call, so that leaked ones do not fill the
   * port. gRPC reconnects for the next call.
   *
   * @see "Limits: Nodes"
   */
  public static final int CONNECTION_IDLE_SECONDS = GrpcConnections.IDLE_SECONDS;

  /**
   * The replies that slow readers have not taken yet, which stay in the node's memory. Beyond it,
   * the node closes the connections that have the most.
   */
  public static final int UNSENT_BYTES_MAX = 128 << 20;

  /**
   * The replies that slow readers have not taken yet, which stay in the node's memory. Beyond it,
   * reads with replies above 8 KiB get {@code OVERLOADED} and watches pause. One connection reaches
   * that point when it has half as much as is left, which is at most a third. At twice the limit,
   * or with 16 MiB unsent for 10 seconds, the node closes the connections that have the most.
   *
   * @see "Limits: Nodes"
   */
  public static final int UNSENT_READ_BYTES_MAX = 64 << 20;

  /** A reply up to this size is sent even when its connection has used its share. */
  public static final int SMALL_REPLY_BYTES_MAX = 8 * 1024;

  /** A reply that is unsent for so long has stalled. */
  public static final int REPLY_STALL_MILLIS = 10_000;

  /**
   * The replies that have been unsent for 10 seconds. Beyond it, the node closes the connections
   * that have the most. It is less than one connection's share, so stalled replies alone cannot
   * keep reads refused.
   */
  public static final int STALLED_BYTES_MAX = 16 << 20;

  /**
   * The commands in one {@code CommandBatch} of a session's stream. The SDKs form such batches by
   * themselves.
   *
   * @see "Limits: Nodes"
   */
  public static final int BATCH_COMMANDS_MAX = 256;

  /**
   * The size of one {@code CommandBatch}.
   *
   * @see "Limits: Nodes"
   */
  public static final int BATCH_BYTES_MAX = 128 * 1024;

  /**
   * The commands in flight on one stream. The node then reads no more from it, which is
   * backpressure and no error.
   */
  public static final int STREAM_UNANSWERED_MAX = 8_192;

  /**
   * The replies that a stream's client may leave unread in the node's heap. Beyond it, the node
   * closes the stream.
   *
   * @see "Limits: Nodes"
   */
  public static final int STREAM_UNREAD_BYTES_MAX = 16 << 20;

  /** Heap for the unread replies of all streams; beyond it, streams that add more are ended. */
  public static final int NODE_UNREAD_BYTES_MAX = 32 << 20;

  /** A stream with no more unread than this is not ended for what the others leave unread. */
  public static final int STREAM_UNREAD_BYTES_SURE = 32 * 1024;

  /**
   * The share of the heap for the index of the replies that sessions retain. Beyond it, a session
   * can be only 64 commands ahead of its acknowledgements.
   *
   * @see "Limits: Nodes"
   */
  public static final int REPLIES_HEAP_PERCENT = 5;

  /**
   * The reads that wait on a node for a barrier, a log index or a thread. A further read gets
   * {@code OVERLOADED}.
   *
   * @see "Limits: Nodes"
   */
  public static final int READS_WAITING_MAX = 1_024;

  /** How long a read waits for an index to be applied here. */
  public static final int READ_WAIT_MILLIS_MAX = 10_000;

  /** How often an open stream checks whether its login has expired. */
  public static final int LOG_IN_LOOK_MILLIS = 1_000;

  private IngressLimits() {}
}
