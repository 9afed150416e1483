package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A row of the {@link QuoteBoard}. From storage format 8 on, its key is the canonical spelling.
 *
 * @param quote whose symbol is the key
 * @param proof what the proxy has signed, to be checked by whoever asks
 */
record QuoteRow(HeldQuote quote, ByteString proof, QuoteNotes notes) {
  static QuoteRow of(HeldQuote held, Quote quote, QuoteNotes notes) {
    byte[] proof =
        new RowEncoder()
            .text(held.cryptokey())
            .text(quote.user())
            .number(quote.timeMillis())
            .number(quote.quoteServerTimeMillis())
            .text(quote.proxyName())
            .text(quote.keyId())
            .block(quote.signature())
            .toBytes();
    return new QuoteRow(held, ByteString.copyFrom(proof), notes);
  }

  /** Under which the state has a symbol's quote. */
  static String keyOf(StateReader state, String symbol) {
    String stock = SymbolSpelling.canonical(symbol);
    return stock.equals(symbol) || Feature.STOCK_PRICES.isIn(state) ? stock : symbol;
  }

  static Optional<QuoteRow> find(StateReader state, String symbol) {
    byte[] key = TradingKeys.quote(keyOf(state, symbol));
    return Optional.ofNullable(state.get(Table.QUOTES, key)).map(row -> decode(key, row));
  }

  /** Visits all of them, by key. */
  static void forEach(StateReader state, Consumer<QuoteRow> visitor) {
    state.scan(
        Table.QUOTES,
        new byte[0],
        null,
        (key, row) -> {
          visitor.accept(decode(key, row));
          return true;
        });
  }

  QuoteRow with(HeldQuote other) {
    return new QuoteRow(other, proof, notes);
  }

  void writeTo(Rows rows) {
    RowEncoder row =
        new RowEncoder()
            .number(quote.priceCents())
            .number(quote.timeMillis())
            .raw(proof.toByteArray());
    rows.put(
        Table.QUOTES,
        TradingKeys.quote(quote.symbol()),
        (rows.has(Feature.STOCK_PRICES) ? notes.encodeInto(row) : row).toBytes());
  }

  private static QuoteRow decode(byte[] key, byte[] stored) {
    String symbol = new RowDecoder(key).textToEnd();
    RowDecoder row = new RowDecoder(stored);
    long priceCents = row.number();
    long timeMillis = row.number();
    String cryptokey = row.text();
    Quote signed =
        new Quote(
            symbol,
            priceCents,
            row.text(),
            0,
            0,
            row.number(),
            row.number(),
            cryptokey,
            row.text(),
            row.text(),
            row.block());
    HeldQuote held = HeldQuote.of(signed, timeMillis);
    return of(held, signed, row.isAtEnd() ? QuoteNotes.of(held) : QuoteNotes.decode(row));
  }
}
