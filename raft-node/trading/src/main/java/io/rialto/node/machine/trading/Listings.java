package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.machine.Messages;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the halt and the {@link Listing} of a symbol in any spelling. Any thread. */
record Listings(StateReader state) {
  static final byte HALTS = 1;
  static final byte PRICES = 2;

  /** The rows of {@link Holders}. */
  static final byte HOLDERS = 3;

  static final byte HOLDERS_WALK = 4;

  static byte[] key(int kind, String symbol) {
    return new RowEncoder().byte1(kind).rawText(SymbolSpelling.canonical(symbol)).toBytes();
  }

  Listing of(String symbol) {
    byte[] row = state.get(Table.LISTINGS, key(PRICES, symbol));
    return row == null ? Listing.NONE : Listing.decode(row);
  }

  Optional<Halt> halt(String symbol) {
    return Optional.ofNullable(state.get(Table.LISTINGS, key(HALTS, symbol))).map(Listings::decode);
  }

  /** Visits the halts after a symbol, or all for "", until the visitor returns false. */
  void halts(String after, Predicate<Halt> visitor) {
    state.scan(
        Table.LISTINGS,
        new RowEncoder().raw(key(HALTS, after)).byte1(0).toBytes(),
        new byte[] {PRICES},
        (key, row) -> visitor.test(decode(row)));
  }

  /** Whether no split or settlement has come since. */
  boolean counts(HeldQuote quote) {
    return of(quote.symbol()).counts(Listing.Price.of(quote));
  }

  boolean counts(WatchedQuote quote) {
    return counts(HeldQuote.of(quote));
  }

  /** The price at which holdings are valued. There is none while only some of them are split. */
  Optional<Listing.Price> valuationPrice(String symbol) {
    Listing listing = of(symbol);
    Listing.Price latest = Listing.Price.of(QuoteBoard.newest(state, symbol));
    Halt halt = halt(symbol).orElse(null);
    Stream<Listing.Price> choices;
    if (halt == null) {
      choices = Stream.of(latest, listing.reference());
    } else if (!halt.getActionId().isEmpty()) {
      choices = Stream.empty();
    } else if (halt.getReason().equals(Halts.MOVE)) {
      choices = Stream.of(listing.reference());
    } else {
      choices = Stream.of(listing.reference(), latest);
    }
    return choices.filter(listing::counts).findFirst();
  }

  private static Halt decode(byte[] row) {
    return Messages.parse(Halt.parser(), ByteString.copyFrom(row));
  }
}
