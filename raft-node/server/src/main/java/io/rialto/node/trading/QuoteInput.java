package io.rialto.node.trading;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.DeclaredCall;
import io.rialto.node.machine.trading.Figures;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.ops.Limits;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.EntryBuilder;
import io.rialto.node.sequencer.ExternalInput;
import io.rialto.node.sequencer.InputContext;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.TimeRewind;
import io.rialto.node.sequencer.Waiting;
import io.rialto.node.trading.quotes.QuoteAsk;
import io.rialto.node.trading.quotes.QuoteSource;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.node.trading.quotes.QuoteUnavailableException.Reason;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.MissingQuote;
import io.rialto.proto.quotes.SignedQuote;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.RejectionDetail;
import io.rialto.proto.trading.ResultCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Gets quotes into the log, for commands and for armed triggers. The key is the symbol. */
public final class QuoteInput implements ExternalInput {

  /** Of 2 to the power of 32: multiplied by it, numbers that are close lie far apart. */
  private static final int GOLDEN_RATIO = 0x9E3779B9;

  private final PriceBoard prices = new PriceBoard();

  /** Symbols that are asked for, and whether for triggers alone. */
  private final Map<String, Boolean> asked = new HashMap<>();

  /** Symbols without a price, and until when ({@link InputContext#nanos}) their refresh pauses. */
  private final Map<String, Long> pausedRefreshes = new HashMap<>();

  private final PriceNeed priceNeed;
  private final ReplicatedMachine machine;
  private final QuoteSource source;
  private InputContext context;

  public QuoteInput(ReplicatedMachine machine, QuoteSource source) {
    this.machine = machine;
    this.source = source;
    this.priceNeed = new PriceNeed(machine);
  }

  @Override
  public void connect(InputContext sequencer) {
    context = sequencer;
  }

  @Override
  public String missingFor(Command command, long logTime) {
    if (command.hasCall()) {
      DeclaredCall<?> call = TypedCalls.declaration(machine, command.getCall());
      ByteString body = command.getCall().getBody();
      return call.needsQuote(body) && !prices.valid(call.symbolOf(body), logTime)
          ? call.symbolOf(body)
          : null;
    }
    return switch (command.getKind()) {
      case QUOTE, BUY, SELL ->
          prices.valid(command.getSymbol(), logTime) ? null : command.getSymbol();
      default -> null;
    };
  }

  @Override
  public boolean isOnItsWay(String symbol) {
    return Boolean.FALSE.equals(asked.get(symbol)) || prices.isFresh(symbol);
  }

  @Override
  public boolean isWorthFetching(Command command, StateReader state, long logTime) {
    return command.hasCall()
        ? TypedCalls.declaration(machine, command.getCall())
            .isWorthAQuote(command.getCall().getBody(), command.getUser(), state)
        : PriceNeed.mayBeDone(state, command, logTime);
  }

  /** A price that is being fetched anyway is free. */
  @Override
  public Refusal charge(String symbol, Waiting operation) {
    return asked.containsKey(symbol) ? null : priceNeed.charge(operation, context.nanos());
  }

  @Override
  public void fetch(String symbol, Waiting operation, long logTime) {
    Command command = operation.command();
    ask(
        new QuoteAsk(symbol, command.getUser(), command.getNumber(), logTime, false),
        command.getNumber() == 0 ? operation : null);
  }

  @Override
  public void supply(EntryBuilder entry, long entryNumber, long logTime) {
    for (FreshQuote fresh : prices.pollFresh()) {
      if (prices.admit(fresh, entryNumber, logTime)) {
        fresh.addTo(entry);
      }
      context.wake(fresh.quote().getSymbol());
    }
  }

  @Override
  public void applied(EntryResult result) {
    prices.applied(result);
  }

  @Override
  public void settled(long entryNumber) {
    prices.settled(entryNumber);
  }

  @Override
  public void forgetSubmitted() {
    prices.forgetSubmitted();
  }

  @Override
  public void forgetUnapplied() {
    asked.clear();
    pausedRefreshes.clear();
    prices.forgetUnapplied();
  }

  @Override
  public void elected() {
    prices.resetTo(machine.standing().applied().logTimeMillis());
    prices.know(machine.withMachine(Trading::quoteTimes));
  }

  @Override
  public long expiryMillis() {
    return prices.newestMillis()
        + MachineLimits.QUOTE_LIFE_MILLIS
        + MachineLimits.ORDER_LIFE_MILLIS
        + 1;
  }

  @Override
  public long fetchedMillis(Reply reply) {
    return Figures.in(reply).quoteTimeMillis();
  }

  /** Wants fresh quotes for those armed symbols whose quote ran out some while before log time. */
  public void refresh(List<ArmedSymbol> armed, long logTime) {
    long now = context.nanos();
    pausedRefreshes.values().removeIf(until -> until - now <= 0);
    armed.stream()
        .filter(symbol -> !pausedRefreshes.containsKey(symbol.symbol()))
        .filter(symbol -> !prices.valid(symbol.symbol(), logTime - spreadMillis(symbol.symbol())))
        .forEach(s -> ask(new QuoteAsk(s.symbol(), s.user(), s.number(), logTime, true), null));
  }

  /** How long a symbol's refresh waits, so that not all come at the same moment. */
  private static int spreadMillis(String symbol) {
    // Symbols that are neighbours in the alphabet have neighbouring hash codes.
    int scattered = (symbol.hashCode() * GOLDEN_RATIO) >>> Byte.SIZE;
    return scattered % Limits.TRIGGER_REFRESH_SPREAD_MILLIS;
  }

  private void ask(QuoteAsk ask, Waiting asker) {
    if (prices.isFresh(ask.symbol())) {
      return;
    }
    Boolean askedForTrigger = asked.get(ask.symbol());
    if (askedForTrigger != null) {
      if (askedForTrigger && !ask.forTrigger()) {
        asked.put(ask.symbol(), false);
        source.hurry(ask.symbol());
      }
      return;
    }
    asked.put(ask.symbol(), ask.forTrigger());
    Optional<String> ahead = TimeRewind.diagnosis(ask.logTimeMillis(), context.stampMillis());
    context.whenFetched(
        ahead.isEmpty()
            ? source.fetch(ask)
            : CompletableFuture.failedFuture(QuoteUnavailableException.logTimeAhead(ahead.get())),
        (quote, failure) -> quoteSettled(ask, asker, quote, failure));
  }

  private void quoteSettled(QuoteAsk ask, Waiting asker, SignedQuote quote, Throwable failure) {
    asked.remove(ask.symbol());
    if (failure == null) {
      boolean hitForAsker = !quote.getCached() && quote.getUser().equals(ask.user());
      pausedRefreshes.remove(ask.symbol());
      prices.addFresh(new FreshQuote(quote, hitForAsker ? asker : null));
      return;
    }
    if (!(failure instanceof QuoteUnavailableException unavailable)) {
      throw new IllegalStateException("the quote desk failed", failure);
    }
    if (ask.forTrigger() && unavailable.pauseMillis() > 0) {
      pauseRefresh(ask.symbol(), unavailable.pauseMillis());
    } else if (unavailable.reason() == Reason.REJECTED && hasMissingQuotes()) {
      reject(ask.symbol(), unavailable.rejection());
    } else {
      long retryWithinMillis =
          unavailable.reason() == Reason.NOT_IN_TIME ? Limits.QUOTE_DEADLINE_MILLIS * 9L / 10 : 0;
      context.fail(
          ask.symbol(), noPrice(ask.symbol(), unavailable), retryWithinMillis, ask.logTimeMillis());
    }
  }

  /** Commands that joined the refresh ask for themselves: the proxy does more for them. */
  private void pauseRefresh(String symbol, long millis) {
    long pauseMillis = Math.min(millis, Limits.TRIGGER_REFRESH_PAUSE_MILLIS_MAX);
    pausedRefreshes.put(symbol, context.nanos() + TimeUnit.MILLISECONDS.toNanos(pauseMillis));
    context.wake(symbol);
  }

  /** Whether entries may say that a symbol has no price. */
  private boolean hasMissingQuotes() {
    return machine.standing().rowForm() >= Rows.SIXTH_FORM;
  }

  private void reject(String symbol, RejectionDetail reason) {
    MissingQuote missing = MissingQuote.newBuilder().setSymbol(symbol).setReason(reason).build();
    int bytes = CodedOutputStream.computeMessageSize(LogEntry.MISSING_QUOTES_FIELD_NUMBER, missing);
    context.proceedWithout(symbol, entry -> entry.input(bytes).addMissingQuotes(missing));
  }

  private static Refusal noPrice(String symbol, QuoteUnavailableException failure) {
    String message = "no price of " + symbol + ": " + failure.getMessage();
    if (failure.reason() == Reason.DESK_FULL) {
      return Refusal.overloaded(message);
    }
    int pauseMillis = (int) Math.min(failure.pauseMillis(), Limits.RETRY_QUOTE_MILLIS_MAX);
    return new Refusal(
        ResultCode.QUOTE_UNAVAILABLE,
        message,
        Math.max(Limits.RETRY_QUOTE_MILLIS, pauseMillis),
        null,
        0);
  }
}
