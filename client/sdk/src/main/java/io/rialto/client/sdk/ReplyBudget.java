package io.rialto.client.sdk;

/**
 * The memory that a gateway has for replies which are on their way from the nodes: see {@link
 * GatewayClient#connectForReads}. Network threads call it, so it must not block. Thread-safe.
 */
public interface ReplyBudget {

  /** A reply of at most this size is not counted, and never refused. */
  int SMALL_BYTES = 8_192;

  /** The message of a read that is refused. */
  String REFUSAL = "this gateway has too many large replies in flight";

  /** Counts bytes that have arrived. False counts nothing, and ends their call. */
  boolean tryAcquire(long bytes);

  void release(long bytes);
}
