package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.machine.Messages;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The keys and rows of {@link Table#CLOSINGS}: all headers, then each closing's prices and values.
 * Any thread.
 */
record ClosingRows(StateReader state) {
  static final String PRICING = "pricing";
  static final String VALUING = "valuing";
  static final String STORED = "stored";

  /** Its rows are being deleted, and no read shows it. */
  static final String DROPPED = "dropped";

  private static final int PRICES = 1;
  private static final int VALUES = 2;

  /** Where the prices and values of a closing begin. Number 0 has the headers. */
  static byte[] start(long number) {
    return new RowEncoder().fixed8(number).toBytes();
  }

  static byte[] headerKey(long number) {
    return new RowEncoder().fixed8(0).fixed8(number).toBytes();
  }

  static byte[] priceKey(long number, String stock) {
    return new RowEncoder().fixed8(number).byte1(PRICES).rawText(stock).toBytes();
  }

  /** The row is a portfolio, or empty for an account that the closing leaves out. */
  static byte[] valueKey(long number, String user) {
    return new RowEncoder().fixed8(number).byte1(VALUES).rawText(user).toBytes();
  }

  /** Oldest first, with the dropped ones. */
  List<Closing> headers() {
    List<Closing> all = new ArrayList<>();
    state.scan(
        Table.CLOSINGS,
        start(0),
        start(1),
        (key, row) -> all.add(Messages.parse(Closing.parser(), ByteString.copyFrom(row))));
    return all;
  }

  /** Oldest first. */
  List<Closing> stored() {
    return headers().stream().filter(closing -> closing.getStatus().equals(STORED)).toList();
  }

  Optional<Closing> newestStored(Predicate<Closing> which) {
    return stored().stream().filter(which).reduce((older, newer) -> newer);
  }

  /** Visits the stocks after this one, or all for "", until the visitor returns false. */
  void stocks(Closing closing, String after, Predicate<ClosingStock> visitor) {
    state.scan(
        Table.CLOSINGS,
        priceKey(closing.getNumber(), after + '\0'),
        valueKey(closing.getNumber(), ""),
        (key, row) -> visitor.test(ClosingStock.decode(row)));
  }

  Optional<ClosingPrice> price(Closing closing, String symbol) {
    return Optional.ofNullable(
            state.get(
                Table.CLOSINGS, priceKey(closing.getNumber(), SymbolSpelling.canonical(symbol))))
        .map(row -> ClosingStock.decode(row).price());
  }

  /** Visits the accounts by name. */
  void values(Closing closing, Consumer<Portfolio> visitor) {
    state.scan(
        Table.CLOSINGS,
        valueKey(closing.getNumber(), ""),
        start(closing.getNumber() + 1),
        (key, row) -> {
          portfolioIn(row).ifPresent(visitor);
          return true;
        });
  }

  Optional<Portfolio> value(Closing closing, String user) {
    return portfolioIn(state.get(Table.CLOSINGS, valueKey(closing.getNumber(), user)));
  }

  private static Optional<Portfolio> portfolioIn(byte[] row) {
    return row == null || row.length == 0
        ? Optional.empty()
        : Optional.of(Messages.parse(Portfolio.parser(), ByteString.copyFrom(row)));
  }
}
