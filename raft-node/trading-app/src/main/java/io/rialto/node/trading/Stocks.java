package io.rialto.node.trading;

import io.rialto.node.machine.trading.ClusterNames;
import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.PriceReader.ClosingFetch;
import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Under which spelling and for whom the leader asks for a stock. */
record Stocks(ReplicatedMachine machine) {
  /** The same for all symbols that share their prices. */
  String keyOf(String symbol) {
    return haveSpellings() ? SymbolSpelling.canonical(symbol) : symbol;
  }

  String spellingToFetch(String symbol) {
    return haveSpellings()
        ? machine.withMachine(chassis -> PriceReader.spellingToFetch(chassis, symbol))
        : symbol;
  }

  boolean mayBeRespelled(String symbol) {
    return haveSpellings()
        && machine.withMachine(chassis -> PriceReader.mayBeRespelled(chassis, symbol));
  }

  private boolean haveSpellings() {
    return TradingStatus.of(machine.standing()).hasExchangeSymbols();
  }

  /** For a command or a trigger. A closing would count a quote under the schedule's name. */
  String lookupUser(String user) {
    return user.equals(ClusterNames.SCHEDULE) ? ClusterNames.VALUATION : user;
  }

  /** What is on the schedule, by stock. */
  Map<String, PriceSchedule.Wish> wishes(List<ArmedSymbol> armed, List<ClosingFetch> closing) {
    Map<String, PriceSchedule.Wish> wishes = new LinkedHashMap<>();
    for (ClosingFetch fetch : closing) {
      wishes.put(
          keyOf(fetch.symbol()),
          new PriceSchedule.Wish(scheduled(fetch.symbol()), false, fetch.fromMillis()));
    }
    for (ArmedSymbol symbol : armed) {
      ArmedSymbol ask = scheduled(symbol.symbol());
      wishes.merge(
          keyOf(symbol.symbol()),
          PriceSchedule.Wish.ofOrders(ask),
          (held, ordered) -> new PriceSchedule.Wish(held.ask(), true, held.closingFromMillis()));
    }
    return wishes;
  }

  private static ArmedSymbol scheduled(String symbol) {
    return new ArmedSymbol(symbol, ClusterNames.SCHEDULE, 0);
  }
}
