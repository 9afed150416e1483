package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Machine;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.Numbering;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.chassis.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Trading on the chassis. An entry goes through in the trading rules' order: pending orders end
 * whose time is over; quotes come in, each with its firings; commands are executed; conservation is
 * checked.
 */
public final class TradingMachine implements Machine {
  private final Rows rows;
  private final Numbering numbering;
  private final UserSlots slots;
  private final Accounts accounts;
  private final TriggerBook triggers;
  private final QuoteBoard quotes;
  private final SymbolSetting symbols;
  private final ExpiryQueue expiries;
  private final Settlement settlement;
  private final QuoteIntake quoteIntake;
  private final TradingRules rules;
  private final CallRules calls;
  private final Invocation.Parts parts;
  private Lineage lineage;
  private Trail trail;

  TradingMachine(Rows rows, Numbering numbering, MachineLimits limits, CallRules calls) {
    this.calls = calls;
    this.rows = rows;
    this.numbering = numbering;
    Settings settings = new Settings(rows);
    Halts halts = new Halts(rows, settings);
    slots = new UserSlots(rows);
    accounts =
        new Accounts(
            rows, slots, settings, limits.cachedAccountsMax(), limits.packedAccountsBytesMax());
    triggers = new TriggerBook(rows);
    quotes = new QuoteBoard(rows, halts);
    symbols = new SymbolSetting(rows);
    expiries = new ExpiryQueue(rows);
    PendingRules pending = new PendingRules(accounts, quotes, expiries);
    StandingRules standing = new StandingRules(quotes, triggers, symbols, settings);

    Receipts receipts = new Receipts(rows, settings);
    OrderRules orders = new OrderRules(rows, accounts, quotes, triggers, receipts);
    Actions actions =
        new Actions(
            rows,
            accounts,
            new Cancellations(rows, orders, pending, standing),
            halts,
            receipts,
            settings);
    Restrictions restrictions = new Restrictions(settings, halts, actions, quotes);
    parts =
        new Invocation.Parts(
            rows, accounts, orders, receipts, settings, quotes, halts, actions, restrictions);
    lineage = Lineage.in(rows);
    settlement =
        new Settlement(
            rows, accounts, pending, standing, orders, triggers, limits.settledPerEntryMax());
    quoteIntake = new QuoteIntake(quotes, halts, settlement, numbering);
    rules = new TradingRules(accounts, quotes, pending, standing, restrictions);
  }

  /** Users from before the fifth form have no slots. */
  @Override
  public void upgrade(Step step, int from) {
    slots.begin();
  }

  /** Orders must expire in the order of their creation, so the leader lets all expire first. */
  @Override
  public boolean rewind(Step step, long fromMillis) {
    if (expiries.nextDue(Long.MAX_VALUE) != null) {
      return false;
    }
    quotes.rewind(step.moment());
    parts.halts().rewind(step.moment());
    return true;
  }

  @Override
  public void timePassed(Step step) {
    trail = new Trail(step, rows::has);
    if (trail.hasFeed()) {
      lineage = lineage.continued(rows);
      parts.receipts().beginEntry(step.moment(), lineage.current().id());
    }
    slots.goOn();
    settlement.beginEntry(trail, parts.actions());
  }

  @Override
  public List<AcceptedQuote> takeFacts(Entry entry) {
    Map<String, Detail> missing = new TreeMap<>();
    for (Fact fact : entry.facts()) {
      if (fact instanceof SymbolSetting.SwitchToExchange) {
        symbols.switchToExchange();
      } else if (fact instanceof MissingQuote quote) {
        missing.put(quote.symbol(), quote.reason());
      }
    }
    parts.orders().beginEntry(missing);
    rules.beginEntry(missing, rows.has(Feature.SOURCE_TIME));
    List<AcceptedQuote> accepted =
        entry.facts().isEmpty() ? List.of() : quoteIntake.take(entry, trail);
    if (symbols.isExchange()) {
      accepted.forEach(quote -> quotes.evict(trail.moment(), triggers::isArmed));
    }
    return accepted;
  }

  @Override
  public TradingStatus status() {
    return new TradingStatus(
        symbols.isExchange(),
        quotes.newestCryptokey(),
        parts.settings().rules(),
        parts.halts().byMove());
  }

  @Override
  public void comesNext(MachineCommand command) {
    settlement.settle(command.user(), trail);
  }

  @Override
  public Answer execute(MachineCommand command, String caller, long number, int place) {
    if (command instanceof Call call) {
      requireForCall(Feature.TYPED_CALLS);
      DeclaredCall<?> declared = calls.command(call.type());
      requireForCall(declared.feature());
      LogPosition position = new LogPosition(trail.moment().index(), place);
      Invocation invocation =
          new Invocation(
              call.user(), caller, accounts.find(call.user()), number, position, trail, parts);
      return declared.execute(call, invocation);
    }
    return rules.execute(new Execution((Command) command, number, place, trail), caller);
  }

  private void requireForCall(Feature feature) {
    if (!rows.has(feature)) {
      throw new IllegalStateException(
          "a typed call in the log needs storage format " + feature.firstFormat());
    }
  }

  @Override
  public Summary show(String user) {
    return AccountReader.summary(settlement.anticipated(accounts.get(user), trail.moment()));
  }

  @Override
  public boolean knows(String user) {
    return AccountReader.exists(rows, user);
  }

  @Override
  public void traderAdded(String user) {
    if (parts.settings().rules().getStartingCashCents() > 0 && accounts.find(user) == null) {
      accounts.deposit(user, 0, numbering.next(), trail);
    }
  }

  @Override
  public void endEntry() {
    settlement.endEntry();
    accounts.endEntry(trail);
  }

  @Override
  public boolean isMoreDue() {
    return settlement.isMoreDue(trail.moment())
        || parts.receipts().isDue()
        || parts.actions().isDue();
  }

  Map<String, Long> quoteTimes() {
    return quotes.times();
  }

  boolean isArmed(String symbol) {
    return triggers.isArmed(symbol);
  }

  List<ArmedSymbol> armedSymbols() {
    List<ArmedSymbol> symbols = new ArrayList<>();
    for (ArmedTrigger first : triggers.firsts()) {
      symbols.add(new ArmedSymbol(first.symbol(), first.user(), first.number()));
    }
    return symbols;
  }

  /**
   * A symbol that wants fresh quotes.
   *
   * @param user of the first trigger in firing order
   * @param number of the SET_*_TRIGGER that armed it
   */
  public record ArmedSymbol(String symbol, String user, long number) {}
}
