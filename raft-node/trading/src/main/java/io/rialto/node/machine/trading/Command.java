package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * One command, already checked for its shape (trading rules, "Values"); the symbol is upper case.
 *
 * @param user the user's id; empty for an administrator's DUMPLOG of everyone
 * @param symbol empty if the command takes none
 * @param amountCents an amount of money or a trigger's price, in cents; 0 if the command takes none
 * @param filename DUMPLOG's file name, else empty
 * @param number the transaction number that the client gave, 0 if it gave none
 * @param terms since storage format 6
 */
public record Command(
    CommandKind kind,
    String user,
    String symbol,
    long amountCents,
    String filename,
    long number,
    Terms terms)
    implements MachineCommand {

  /** One that every storage format has. */
  public Command(
      CommandKind kind,
      String user,
      String symbol,
      long amountCents,
      String filename,
      long number) {
    this(kind, user, symbol, amountCents, filename, number, Terms.NONE);
  }

  @Override
  public boolean onlyLooks() {
    return kind == CommandKind.DISPLAY_SUMMARY;
  }

  @Override
  public void writeTo(RowEncoder out) {
    out.byte1(kind.number())
        .text(user)
        .text(symbol)
        .number(amountCents)
        .text(filename)
        .number(number);
    if (!terms.isEmpty()) {
      out.number(terms.order()).number(terms.shares()).number(terms.limitCents());
    }
  }
}
