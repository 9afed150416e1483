package io.rialto.node.sequencer;

import io.rialto.proto.trading.RejectionDetail;
import java.util.ArrayDeque;

/** One user's commands in their order. Owned by the sequencer's thread; moved by {@link Lanes}. */
final class Lane {

  enum State {
    /** Nothing waits. */
    IDLE,
    /** The head may go into the next entry. */
    READY,
    /** The head waits until the user's earlier commands have been applied. */
    AWAITING_APPLIED,
    /** The head waits for a price. */
    AWAITING_PRICE
  }

  final String user;
  final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  State state = State.IDLE;

  /** The user's operations in entries that are not yet applied. */
  int inFlight;

  /** When the head began to wait for a price; 0 while it does not. */
  long awaitingPriceSinceNanos;

  /** Since when the head lacks a price, whether it waits for it or first for what decides of it. */
  long lackingPriceSinceNanos;

  /** The price source's final answer that it has no price for the head; null without one. */
  RejectionDetail missingQuote;

  Lane(String user) {
    this.user = user;
  }

  /** The head has left, and what was known of its price with it. */
  void headLeft() {
    awaitingPriceSinceNanos = 0;
    lackingPriceSinceNanos = 0;
    missingQuote = null;
  }

  /** How long all that waits here has been held up together by the price that the head lacks. */
  long priceWaitNanos(long nowNanos) {
    long waited = 0;
    for (Waiting each : waiting) {
      waited += nowNanos - Math.max(lackingPriceSinceNanos, each.arrivedNanos());
    }
    return waited;
  }
}
