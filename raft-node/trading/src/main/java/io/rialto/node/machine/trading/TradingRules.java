package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Outcome;
import java.util.Optional;

/**
 * What every command does (trading rules, "Commands"). Each rule asks in their order: who may, the
 * user, the order or amount that must exist, the quote, at least one share, funds or shares, the
 * cap. It changes something only after the last question, so a rejection changes nothing.
 */
final class TradingRules {
  private final Accounts accounts;
  private final QuoteBoard quotes;
  private final PendingRules pending;
  private final StandingRules standing;
  private final Restrictions restrictions;
  private final Spellings spellings;
  private boolean tellsSourceTime;

  TradingRules(
      Accounts accounts,
      QuoteBoard quotes,
      PendingRules pending,
      StandingRules standing,
      Restrictions restrictions,
      Spellings spellings) {
    this.spellings = spellings;
    this.restrictions = restrictions;
    this.accounts = accounts;
    this.quotes = quotes;
    this.pending = pending;
    this.standing = standing;
  }

  /**
   * An entry's commands follow.
   *
   * @param withSourceTime whether replies have the source's time; it changes their stored form
   */
  void beginEntry(boolean withSourceTime) {
    tellsSourceTime = withSourceTime;
  }

  /**
   * Executes a command: its audit events, its effect, its line among the user's latest.
   *
   * @param caller empty for an administrator
   */
  Answer execute(Command typed, String caller, long number, int place, Trail trail) {
    Account account = typed.user().isEmpty() ? null : accounts.find(typed.user());
    Command command = spellings.of(account, typed);
    Execution execution = new Execution(command, number, place, trail);
    execution.trail().command(execution.number(), command, account);
    Answer answer =
        mayAct(caller, command)
            ? decide(account, execution, caller)
            : Rejections.permissionDenied(caller, command.user());
    if (answer.isRejected()) {
      execution.trail().rejected(execution.number(), command, account, answer.message());
    }
    record(account, execution, answer.outcome());
    return answer;
  }

  /** A user may act for nobody else, an administrator for everyone. */
  private static boolean mayAct(String caller, Command command) {
    return caller.isEmpty() || caller.equals(command.user());
  }

  private Answer decide(Account account, Execution execution, String caller) {
    Command command = execution.command();

    if (command.kind() == CommandKind.DUMPLOG && command.user().isEmpty()) {
      return Answer.done();
    }
    if (account == null && command.kind() != CommandKind.ADD) {
      return Rejections.unknownUser(command.user());
    }
    Optional<Answer> restricted = restrictions.on(execution, account, caller);
    return restricted.isPresent() ? restricted.get() : decideForUser(account, execution);
  }

  private Answer decideForUser(Account account, Execution execution) {
    return switch (execution.command().kind()) {
      case ADD -> add(account, execution);
      case QUOTE -> priced(execution, quote(execution));
      case BUY -> priced(execution, pending.buy(account, execution));
      case COMMIT_BUY -> pending.commitBuy(account, execution);
      case CANCEL_BUY -> pending.cancel(account, Side.BUY, execution.terms().order());
      case SELL -> priced(execution, pending.sell(account, execution));
      case COMMIT_SELL -> pending.commitSell(account, execution);
      case CANCEL_SELL -> pending.cancel(account, Side.SELL, execution.terms().order());
      case SET_BUY_AMOUNT ->
          execution.terms().isEmpty()
              ? standing.setBuyAmount(account, execution)
              : standing.placeLimit(account, Side.BUY, execution);
      case SET_BUY_TRIGGER -> standing.setBuyTrigger(account, execution);
      case CANCEL_SET_BUY -> standing.cancel(account, Side.BUY, execution);
      case SET_SELL_AMOUNT ->
          execution.terms().isEmpty()
              ? standing.setSellAmount(account, execution)
              : standing.placeLimit(account, Side.SELL, execution);
      case SET_SELL_TRIGGER -> standing.setSellTrigger(account, execution);
      case CANCEL_SET_SELL -> standing.cancel(account, Side.SELL, execution);
      // The log and the summary themselves are read from the state, by whoever answers.
      case DUMPLOG, DISPLAY_SUMMARY -> Answer.done();
    };
  }

  /** The account is null if the user does not exist yet. */
  private Answer add(Account account, Execution execution) {
    if (account != null && !account.hasRoomFor(execution.amountCents())) {
      return Rejections.balanceLimit(account, execution.amountCents());
    }
    accounts.deposit(
        execution.command().user(), execution.amountCents(), execution.number(), execution.trail());
    return Figures.amount("", execution.amountCents());
  }

  /** Adds what the price source said: the time of the price, or why it has none. */
  private Answer priced(Execution execution, Answer answer) {
    String symbol = execution.symbol();
    if (answer.outcome() == Outcome.NO_VALID_QUOTE) {
      return quotes
          .refusal(symbol)
          .map(reason -> Rejections.missingQuote(symbol, reason))
          .orElse(answer);
    }
    return tellsSourceTime && !answer.isRejected()
        ? Figures.asOf(answer, quotes.newest(symbol).sourceTimeMillis())
        : answer;
  }

  private Answer quote(Execution execution) {
    HeldQuote quote = quotes.newest(execution.symbol());
    if (quote == null
        || quotes.isDropped(execution.symbol())
        || !(quote.isValidAt(execution.moment()) || restrictions.settings().isNextPrice())) {
      return Rejections.noValidQuote(execution.symbol(), quote, execution.moment());
    }
    return Figures.price(quote);
  }

  /** Every command that names an existing user is among that user's latest, rejected ones too. */
  private void record(Account before, Execution execution, Outcome outcome) {
    Command command = execution.command();
    boolean created = before == null && outcome == Outcome.OK && !command.user().isEmpty();
    Account account = created ? accounts.get(command.user()) : before;
    if (account != null) {
      account.record(
          new Summary.TransactionLine(
              execution.moment().index(),
              execution.moment().logTimeMillis(),
              execution.number(),
              command.kind(),
              command.symbol(),
              command.amountCents(),
              outcome,
              execution.trail().hasFeed() ? command.terms().shares() : 0));
    }
  }
}
