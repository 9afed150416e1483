package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.machine.Messages;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.shape.SymbolSpelling;

/**
 * What a closing knows of one held stock.
 *
 * @param spelling of a holding, for the source in case the stock's quote has been evicted
 * @param haltReason of the halt under which its price came; empty for none
 */
record ClosingStock(ClosingPrice price, String spelling, Fetch fetch, String haltReason) {
  static final String WAITING = "waiting";
  static final String FETCHED = "fetched";
  static final String DECIDED = "decided";
  static final String LATEST = "latest";

  /** When the leader is to fetch it. The names are stored. */
  enum Fetch {
    ON_SCHEDULE,
    AFTER_DELAY,
    NO_MORE
  }

  static ClosingStock unpriced(String spelling) {
    return new ClosingStock(
        ClosingPrice.newBuilder()
            .setSymbol(SymbolSpelling.canonical(spelling))
            .setStatus(WAITING)
            .build(),
        spelling,
        Fetch.ON_SCHEDULE,
        "");
  }

  String symbol() {
    return price.getSymbol();
  }

  boolean isWaiting() {
    return price.getStatus().equals(WAITING);
  }

  ClosingStock at(Listing.Price best) {
    return with(
        price.toBuilder().setPriceCents(best.cents()).setPriceTimeMillis(best.timeMillis()));
  }

  ClosingStock withProblem(String problem) {
    return with(price.toBuilder().setProblem(problem));
  }

  ClosingStock underHalt(String reason) {
    return new ClosingStock(price, spelling, fetch, reason)
        .withProblem(reason.isEmpty() ? "" : Restrictions.SYMBOL_HALTED);
  }

  ClosingStock fetching(Fetch when) {
    return new ClosingStock(price, spelling, when, haltReason);
  }

  ClosingStock endedAs(String status) {
    return with(price.toBuilder().setStatus(status)).fetching(Fetch.NO_MORE);
  }

  private ClosingStock with(ClosingPrice.Builder next) {
    return new ClosingStock(next.build(), spelling, fetch, haltReason);
  }

  byte[] encode() {
    return new RowEncoder()
        .block(price.toByteArray())
        .text(spelling)
        .text(fetch.name())
        .text(haltReason)
        .toBytes();
  }

  static ClosingStock decode(byte[] stored) {
    RowDecoder row = new RowDecoder(stored);
    return new ClosingStock(
        Messages.parse(ClosingPrice.parser(), ByteString.copyFrom(row.block())),
        row.text(),
        Fetch.valueOf(row.text()),
        row.text());
  }
}
