package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.Numbering;
import io.rialto.node.machine.chassis.Operation;
import java.util.ArrayList;
import java.util.List;

/** Takes an entry's quotes in, one by one, each with the firings that it causes. */
final class QuoteIntake {
  private final QuoteBoard board;
  private final Halts halts;
  private final Settlement settlement;
  private final Numbering numbering;

  QuoteIntake(QuoteBoard board, Halts halts, Settlement settlement, Numbering numbering) {
    this.halts = halts;
    this.board = board;
    this.settlement = settlement;
    this.numbering = numbering;
  }

  /** The quotes that are now in force; the others came too late and leave no trace. */
  List<AcceptedQuote> take(Entry entry, Trail trail) {
    List<AcceptedQuote> accepted = new ArrayList<>();
    int place = 1;
    for (Quote quote : Quote.in(entry)) {
      HeldQuote previous = board.newest(quote.symbol());
      HeldQuote held = board.offer(quote, trail.moment());
      if (held != null) {
        settlement.beforeQuote(held.symbol(), trail);
        long number = record(quote, held, entry, trail);
        settlement.afterQuote(held, halts.screen(held, previous, number, trail), place, trail);
        accepted.add(new AcceptedQuote(held.symbol(), held.priceCents(), held.timeMillis()));
      }
      place++;
    }
    return accepted;
  }

  /**
   * The event is the command's that needed the quote, if that is in the entry, else the quote's.
   */
  private long record(Quote quote, HeldQuote held, Entry entry, Trail trail) {
    if (quote.forOperation() == 0) {
      long number = quote.number() == 0 ? numbering.next() : quote.number();
      trail.quote(number, quote.user(), quote, held);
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
