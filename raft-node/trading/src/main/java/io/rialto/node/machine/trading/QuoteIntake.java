package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.Numbering;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Takes an entry's quotes in, one by one, each with the firings that it causes. */
final class QuoteIntake {
  private final QuoteBoard board;
  private final Halts halts;
  private final Settlement settlement;
  private final Numbering numbering;

  private final Rows rows;
  private final TriggerBook book;
  private final Closings closings;

  /** Of the next round among this entry's, from 1. */
  private int place;

  QuoteIntake(
      Rows rows,
      Invocation.Parts parts,
      TriggerBook book,
      Settlement settlement,
      Numbering numbering) {
    this.rows = rows;
    this.book = book;
    this.halts = parts.halts();
    this.board = parts.quotes();
    this.closings = parts.closings();
    this.settlement = settlement;
    this.numbering = numbering;
  }

  /** The quotes that were taken in; the others came too late and leave no trace. */
  List<AcceptedQuote> take(Entry entry, Trail trail) {
    List<AcceptedQuote> accepted = new ArrayList<>();
    place = 1;
    for (Quote quote : Quote.in(entry)) {
      int first = place;
      HeldQuote held = board.admit(quote, trail.moment());
      if (held != null) {
        take(quote, held, entry, trail);
        accepted.add(
            new AcceptedQuote(board.keyOf(held.symbol()), held.priceCents(), held.timeMillis()));
      }
      place = Math.max(place, first + 1);
    }
    return accepted;
  }

  private void take(Quote quote, HeldQuote held, Entry entry, Trail trail) {
    HeldQuote previous = board.newest(quote.symbol());
    // Before the board changes, so that earlier fills are not taken for this quote's.
    Optional<ClosingPrices> closing =
        rows.has(Feature.PRICES_UP_TO_THE_CLOSE) ? closings.pricing(trail) : Optional.empty();
    boolean isLatest = board.offer(held, quote);
    closing.ifPresent(prices -> prices.quoted(held, isLatest));
    List<String> spellings =
        rows.has(Feature.STOCK_PRICES) ? book.spellingsOf(quote.symbol()) : List.of(quote.symbol());
    boolean isScheduled = quote.user().equals(ClusterNames.SCHEDULE);
    // An outdated one can become a final price, so the audit log needs it too.
    boolean mayBeFinal = isScheduled && rows.has(Feature.PRICES_UP_TO_THE_CLOSE);
    if (isLatest || mayBeFinal || spellings.stream().anyMatch(book::hasNextPriceOrders)) {
      spellings.forEach(spelling -> settlement.beforeQuote(spelling, trail));
      long number = record(quote, held, entry, trail);
      QuoteUse use =
          isLatest
              ? halts.screen(held, previous, number, trail)
              : halts.screenOutdated(held, trail);
      for (String spelling : spellings) {
        settlement.afterQuote(held.as(spelling), use, place++, trail);
      }
    }
    if (isScheduled) {
      closings.pricing(trail).ifPresent(prices -> prices.see(held, isLatest));
    }
  }

  /**
   * The event is the command's that needed the quote, if that is in the entry, else the quote's.
   */
  private long record(Quote quote, HeldQuote held, Entry entry, Trail trail) {
    if (quote.forOperation() == 0) {
      long number = quote.number() == 0 ? numbering.next() : quote.number();
      boolean isOwn = rows.has(Feature.CLUSTER_NAMES) && ClusterNames.isAsker(quote.user());
      trail.quote(number, isOwn ? ClusterNames.audited(quote.user()) : quote.user(), quote, held);
      return number;
    }
    MachineCommand command = commandAt(entry, quote.forOperation());
    long number = numbering.forCommand(command, quote.forOperation());
    trail.quote(number, command.user(), quote, held);
    return number;
  }

  private static MachineCommand commandAt(Entry entry, int place) {
    if (place > 0 && place <= entry.operations().size()) {
      Operation operation = entry.operations().get(place - 1);
      if (operation instanceof Operation.ByUser by) {
        operation = by.operation();
      }
      if (operation instanceof Operation.SessionCommand command) {
        return command.command();
      }
      if (operation instanceof Operation.RequestCommand command) {
        return command.command();
      }
    }
    throw new IllegalStateException("a quote for place " + place + ", where no command stands");
  }
}
