package io.rialto.node.trading;

import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.Detail;
import io.rialto.node.machine.trading.MissingQuote;
import io.rialto.node.machine.trading.Quote;
import io.rialto.node.machine.trading.SymbolSetting;
import io.rialto.node.machine.trading.Terms;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedQuote;
import io.rialto.proto.shape.OrderTerms;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads commands, quotes and the symbol setting from log entries. One thread at a time. */
final class TradingDecoder implements HostedMachine.Decoder {

  /** The first in which commands have {@link Terms}. */
  private static final int TERMS_VERSION = 3;

  /** So many symbols are shared; the names of others are kept by each who needs them. */
  private static final int SYMBOLS_MAX = 4_096;

  private final Map<String, String> symbols = new HashMap<>();

  @Override
  public List<Fact> facts(LogEntry logged) {
    List<Fact> facts = new ArrayList<>(logged.getQuotesCount());
    for (LoggedQuote quote : logged.getQuotesList()) {
      facts.add(quote(quote));
    }
    for (var missing : logged.getMissingQuotesList()) {
      facts.add(new MissingQuote(missing.getSymbol(), Detail.of(missing.getReasonValue())));
    }
    if (logged.getExchangeSymbols()) {
      facts.add(new SymbolSetting.SwitchToExchange());
    }
    return facts;
  }

  /** In an earlier version's entry, terms are unknown fields, which its replicas ignored. */
  @Override
  public MachineCommand command(io.rialto.proto.trading.Command logged, int version) {
    if (logged.hasCall()) {
      return new Call(
          logged.getUser(),
          logged.getNumber(),
          logged.getCall().getType(),
          logged.getCall().getBody());
    }
    return new Command(
        CommandKind.of(logged.getKindValue()),
        logged.getUser(),
        shared(logged.getSymbol()),
        logged.getAmountCents(),
        logged.getFilename(),
        logged.getNumber(),
        version >= TERMS_VERSION && OrderTerms.areIn(logged)
            ? new Terms(logged.getOrder(), logged.getShares(), logged.getLimitCents())
            : Terms.NONE);
  }

  private Quote quote(LoggedQuote quote) {
    return new Quote(
        shared(quote.getSymbol()),
        quote.getPriceCents(),
        quote.getUser(),
        quote.getNumber(),
        quote.getForOperation(),
        quote.getTimeMillis(),
        quote.getQuoteServerTimeMillis(),
        quote.getCryptokey(),
        quote.getProxyName(),
        quote.getKeyId(),
        quote.getSignature().toByteArray());
  }

  /**
   * One object for each symbol: thousands of accounts name the same hundred, and what all of them
   * share stays in the processor's caches.
   */
  private String shared(String symbol) {
    String known = symbols.get(symbol);
    if (known != null) {
      return known;
    }
    if (symbols.size() < SYMBOLS_MAX) {
      symbols.put(symbol, symbol);
    }
    return symbol;
  }
}
