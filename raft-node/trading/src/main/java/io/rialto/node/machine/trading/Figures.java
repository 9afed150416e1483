package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * What a reply of trading says. Money in cents, times in milliseconds; a figure that the command
 * does not have is 0, a text that it does not have is empty.
 *
 * @param amountCents what was bought or sold for, added, reserved or returned; for triggers the
 *     trigger's price
 * @param sourceTimeMillis the price source's own time of the price; since storage format 6
 * @param detail of a rejection; since storage format 6
 * @param order the pending order's id; since storage format 6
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
    long available,
    long sourceTimeMillis,
    Detail detail,
    long order)
    implements Body {

  static final Form FORM = new Stored();

  private static final Figures BLANK = new Figures("", 0, 0, 0, 0, 0, "", 0, 0);

  /** Those of every storage format. */
  public Figures(
      String symbol,
      long priceCents,
      long shares,
      long amountCents,
      long expiresAtMillis,
      long quoteTimeMillis,
      String cryptokey,
      long needed,
      long available) {
    this(
        symbol,
        priceCents,
        shares,
        amountCents,
        expiresAtMillis,
        quoteTimeMillis,
        cryptokey,
        needed,
        available,
        0,
        Detail.NONE,
        0);
  }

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

  /** A limit order that was placed. */
  static Answer limit(String symbol, long limitCents, long shares, long amountCents) {
    return Answer.done(new Figures(symbol, limitCents, shares, amountCents, 0, 0, "", 0, 0));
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

  /** Rejected, with a detail. */
  static Answer rejected(Outcome outcome, Detail detail, String words) {
    return Answer.rejected(outcome, words, BLANK.with(0, detail, 0));
  }

  /** A priced answer with the source's own time of its price; a rejection stays as it is. */
  static Answer asOf(Answer answer, long sourceTimeMillis) {
    return !answer.isRejected() && answer.body() instanceof Figures figures
        ? Answer.done(figures.with(sourceTimeMillis, Detail.NONE, figures.order))
        : answer;
  }

  private Figures with(long sourceTime, Detail why, long orderId) {
    return new Figures(
        symbol,
        priceCents,
        shares,
        amountCents,
        expiresAtMillis,
        quoteTimeMillis,
        cryptokey,
        needed,
        available,
        sourceTime,
        why,
        orderId);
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
            0,
            0,
            Detail.NONE,
            order.id()));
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

    @Override
    public void writeTail(Body body, RowEncoder out) {
      if (body instanceof Figures figures
          && (figures.sourceTimeMillis != 0
              || figures.detail != Detail.NONE
              || figures.order != 0)) {
        out.number(figures.sourceTimeMillis).byte1(figures.detail.number()).number(figures.order);
      } else if (body instanceof CallReply call) {
        call.encodeInto(out.number(0).byte1(0).number(0));
      }
    }

    @Override
    public Body readTail(Body body, RowDecoder in) {
      Figures head = body instanceof Figures figures ? figures : BLANK;
      Figures whole = head.with(in.number(), Detail.of(in.byte1()), in.number());
      return in.isAtEnd() ? whole : CallReply.decode(in);
    }
  }
}
