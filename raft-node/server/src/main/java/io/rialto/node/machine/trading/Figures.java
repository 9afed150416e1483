package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.RowDecoder;
import io.rialto.node.machine.chassis.RowEncoder;

/**
 * What a reply of trading says. Money in cents, times in milliseconds; a figure that the command
 * does not have is 0, a text that it does not have is empty.
 *
 * @param amountCents what was bought or sold for, added, reserved or returned; for triggers the
 *     trigger's price
 */
public record Figures(
    String symbol,
    long priceCents,
    long shares,
    long amountCents,
    long expiresAtMillis,
    long quoteTimeMillis,
    String cryptokey,
    long needed,
    long available)
    implements Body {

  static final Form FORM = new Stored();

  private static final Figures BLANK = new Figures("", 0, 0, 0, 0, 0, "", 0, 0);

  /** Those of a reply; all are 0 if it has none. */
  public static Figures in(Reply reply) {
    return reply.body() instanceof Figures figures ? figures : BLANK;
  }

  /** As a reply has them: figures that are all 0 are none. */
  public Body orNone() {
    return equals(BLANK) ? NONE : this;
  }

  /** Money added, reserved or returned, or a trigger's price. */
  static Answer amount(String symbol, long amountCents) {
    return shares(symbol, amountCents, 0);
  }

  /** The amount, and the shares that a sell trigger reserves. */
  static Answer shares(String symbol, long amountCents, long shares) {
    return Answer.done(new Figures(symbol, 0, shares, amountCents, 0, 0, "", 0, 0));
  }

  static Answer price(HeldQuote quote) {
    return Answer.done(
        new Figures(
            quote.symbol(),
            quote.priceCents(),
            0,
            0,
            0,
            quote.timeMillis(),
            quote.cryptokey(),
            0,
            0));
  }

  /** A pending order that has just begun. */
  static Answer begun(PendingOrder order) {
    return order(order, order.expiresAtMillis());
  }

  /** A pending order that was carried out or dropped. */
  static Answer ended(PendingOrder order) {
    return order(order, 0);
  }

  /** Rejected for lack of cents or shares. */
  static Answer lacking(Outcome outcome, String words, long needed, long available) {
    return Answer.rejected(outcome, words, new Figures("", 0, 0, 0, 0, 0, "", needed, available));
  }

  private static Answer order(PendingOrder order, long expiresAtMillis) {
    return Answer.done(
        new Figures(
            order.symbol(),
            order.priceCents(),
            order.shares(),
            order.amountCents(),
            expiresAtMillis,
            0,
            "",
            0,
            0));
  }

  private static final class Stored implements Form {
    /** Nine that are 0 or empty. */
    private static final byte[] NO_FIGURES = new byte[9];

    @Override
    public void write(Body body, RowEncoder out) {
      if (!(body instanceof Figures figures)) {
        out.raw(NO_FIGURES);
        return;
      }
      out.text(figures.symbol)
          .number(figures.priceCents)
          .number(figures.shares)
          .number(figures.amountCents)
          .number(figures.expiresAtMillis)
          .number(figures.quoteTimeMillis)
          .text(figures.cryptokey)
          .number(figures.needed)
          .number(figures.available);
    }

    @Override
    public Body read(RowDecoder in) {
      return new Figures(
              in.text(),
              in.number(),
              in.number(),
              in.number(),
              in.number(),
              in.number(),
              in.text(),
              in.number(),
              in.number())
          .orNone();
    }
  }
}
