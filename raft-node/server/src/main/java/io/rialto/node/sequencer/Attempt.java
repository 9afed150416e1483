package io.rialto.node.sequencer;

/** What makes two operations attempts of the same command. */
sealed interface Attempt {

  record OfSequence(long session, long sequence) implements Attempt {
    @Override
    public boolean equals(Object other) {
      return other instanceof OfSequence that
          && that.sequence == sequence
          && that.session == session;
    }

    /** With the default, neighbouring sessions at similar sequences collide on every command. */
    @Override
    public int hashCode() {
      return Long.hashCode(session * 0x9E3779B97F4A7C15L) + (int) sequence;
    }
  }

  record OfRequest(String requestId) implements Attempt {}

  /** Administrative changes have request ids of their own. */
  record OfChange(String requestId) implements Attempt {}
}
