package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.machine.Messages;
import io.rialto.node.machine.rows.RowDecoder;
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
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The keys and rows of {@link Table#CLOSINGS}: all headers, then each closing's accounts, prices
 * and values. Any thread.
 */
record ClosingRows(StateReader state) {
  static final String PRICING = "pricing";
  static final String VALUING = "valuing";
  static final String STORED = "stored";

  /** Its rows are being deleted, and no read shows it. */
  static final String DROPPED = "dropped";

  private static final int ACCOUNTS = 0;
  private static final int PRICES = 1;
  private static final int VALUES = 2;

  /** Where the rows of a closing begin. Number 0 has the headers. */
  static byte[] start(long number) {
    return new RowEncoder().fixed8(number).toBytes();
  }

  static byte[] headerKey(long number) {
    return new RowEncoder().fixed8(0).fixed8(number).toBytes();
  }

  /**
   * The row has the {@linkplain Valuation#inputsOf inputs} of a portfolio, or is empty for an
   * account that was opened after the closing's log index. A closing without stored holdings has
   * one only for a user whom a correction has left out: the former value row.
   */
  static byte[] accountKey(long number, String user) {
    return new RowEncoder().fixed8(number).byte1(ACCOUNTS).rawText(user).toBytes();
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

  Optional<ClosingStock> stock(Closing closing, String symbol) {
    return Optional.ofNullable(
            state.get(
                Table.CLOSINGS, priceKey(closing.getNumber(), SymbolSpelling.canonical(symbol))))
        .map(ClosingStock::decode);
  }

  Optional<ClosingPrice> price(Closing closing, String symbol) {
    return stock(closing, symbol).map(ClosingStock::price);
  }

  /** At the closing's prices. */
  Valuation valuation(Closing closing) {
    return Valuation.at(state, symbol -> stock(closing, symbol).flatMap(ClosingStock::best));
  }

  /** Visits the users by name, each with its value row, until the visitor returns false. */
  void users(Closing closing, BiPredicate<String, Optional<Portfolio>> visitor) {
    byte[] from = valueKey(closing.getNumber(), "");
    state.scan(
        Table.CLOSINGS,
        from,
        start(closing.getNumber() + 1),
        (key, row) -> visitor.test(new RowDecoder(key, from.length).textToEnd(), portfolioIn(row)));
  }

  /** Visits the ranked accounts by name. */
  void values(Closing closing, Consumer<Portfolio> visitor) {
    Valuation valuation = valuation(closing);
    users(
        closing,
        (user, value) -> {
          value.map(first -> corrected(closing, first, valuation)).ifPresent(visitor);
          return true;
        });
  }

  Optional<Portfolio> value(Closing closing, String user) {
    return valueRow(closing, user).map(first -> corrected(closing, first, valuation(closing)));
  }

  /** A correction rewrites only prices, which makes it one small change however many are ranked. */
  private Portfolio corrected(Closing closing, Portfolio first, Valuation valuation) {
    return closing.getCorrections() > 0 && closing.getHoldingsStored()
        ? valuation.again(account(closing, first.getUser()).orElseThrow(), 0)
        : first;
  }

  Optional<Portfolio> valueRow(Closing closing, String user) {
    return portfolioIn(state.get(Table.CLOSINGS, valueKey(closing.getNumber(), user)));
  }

  /** See {@link #accountKey}. */
  Optional<Portfolio> account(Closing closing, String user) {
    return portfolioIn(state.get(Table.CLOSINGS, accountKey(closing.getNumber(), user)));
  }

  /** The first page of the users who can be put back. */
  List<String> leftOut(Closing closing) {
    List<String> names = new ArrayList<>();
    users(
        closing,
        (user, value) -> {
          if (value.isEmpty() && account(closing, user).isPresent()) {
            names.add(user);
          }
          return names.size() < MachineLimits.PAGE_SIZE_MAX;
        });
    return names;
  }

  private static Optional<Portfolio> portfolioIn(byte[] row) {
    return row == null || row.length == 0
        ? Optional.empty()
        : Optional.of(Messages.parse(Portfolio.parser(), ByteString.copyFrom(row)));
  }
}
