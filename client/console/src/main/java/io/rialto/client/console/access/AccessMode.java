package io.rialto.client.console.access;

import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Whether authentication is disabled, as far as the console has proof. Every cluster begins open,
 * so a node that lags or replays its log may say "open" of one that is not; that would make every
 * visitor an administrator. "Closed" is therefore believed at once, "open" only with proof. It then
 * holds until a node says "closed", also without a quorum. Thread-safe.
 */
final class AccessMode {

  private enum Mode {
    UNKNOWN,
    OPEN,
    CLOSED
  }

  private final Visitors visitors;
  private final AtomicReference<Mode> mode = new AtomicReference<>(Mode.UNKNOWN);

  AccessMode(Visitors visitors) {
    this.visitors = visitors;
  }

  boolean isOpen() {
    return mode.get() == Mode.OPEN;
  }

  /**
   * Takes a node's answer in; may block for a read.
   *
   * @throws IOException if it says "open", and there is no proof
   */
  void check(WhoAmIReply who) throws IOException {
    if (who.getIsClosed()) {
      mode.set(Mode.CLOSED);
    } else if (!isOpen() && !opensOnTheWordOf(who)) {
      requireAnonymousRead();
      mode.set(Mode.OPEN);
    }
  }

  /** A node that has replayed its log is believed, unless another has said "closed". */
  private boolean opensOnTheWordOf(WhoAmIReply who) {
    return who.hasIsReplaying()
        && !who.getIsReplaying()
        && mode.compareAndSet(Mode.UNKNOWN, Mode.OPEN);
  }

  /** Only an open cluster answers a linearizable read without a login, in every version. */
  private void requireAnonymousRead() throws IOException {
    SummaryReply read =
        visitors.begin("", client -> client.summary("anybody", Consistency.STRICT)).join();
    if (read.getCode() != ResultCode.OK && read.getCode() != ResultCode.UNKNOWN_USER) {
      throw new IOException(
          "no quorum confirms that authentication is disabled: " + read.getMessage());
    }
  }
}
