package io.rialto.node.sequencer;

/**
 * What a client says about one attempt of an administrative change.
 *
 * @param requestId empty if it gave none
 * @param digest tells this change from another under the same id
 * @param sentMillis 0 if it does not say
 * @param hasSecret whether the reply has a secret, which a repeat cannot be given
 */
public record ChangeAttempt(String requestId, long digest, long sentMillis, boolean hasSecret) {

  /** Of every other call. */
  public static final ChangeAttempt NONE = new ChangeAttempt("", 0, 0, false);
}
