package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.SplitSymbolRequest;
import io.rialto.proto.shape.ShapeLimits;
import io.rialto.proto.shape.SymbolRules;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;

/** Begins a stock split, once for each client id. */
final class SplitSymbol implements CallRule.OfCommand<SplitSymbolRequest> {

  @Override
  public Class<SplitSymbolRequest> requestType() {
    return SplitSymbolRequest.class;
  }

  @Override
  public Feature feature(SplitSymbolRequest request) {
    return request.getMoveWasNoSplit() ? Feature.SPLITS_AFTER_MOVES : feature();
  }

  @Override
  public Optional<String> fault(SplitSymbolRequest request) {
    return FieldChecks.clientId(request.getClientId())
        .or(() -> SymbolRules.EXCHANGE.check(request.getSymbol()))
        .or(() -> FieldChecks.moneyOrZero("the price", request.getPriceCents()))
        .or(
            () ->
                FieldChecks.within(
                    "the new shares", request.getNewShares(), 1, MachineLimits.SPLIT_SHARES_MAX))
        .or(
            () ->
                FieldChecks.within(
                    "the old shares", request.getOldShares(), 1, MachineLimits.SPLIT_SHARES_MAX))
        .or(
            () ->
                FieldChecks.unless(
                    request.getNewShares() != request.getOldShares(),
                    "a split must change the number of shares"));
  }

  @Override
  public CommandKind auditedAs(SplitSymbolRequest request) {
    return CommandKind.DISPLAY_SUMMARY;
  }

  @Override
  public boolean isOfCluster() {
    return true;
  }

  @Override
  public String symbol(SplitSymbolRequest request) {
    return request.getSymbol().toUpperCase(Locale.ROOT);
  }

  @Override
  public boolean isIdTaken(SplitSymbolRequest request, String user, StateReader state) {
    return ReceiptFolder.ofActions(state).named(request.getClientId()).isPresent();
  }

  @Override
  public Optional<Answer> decided(SplitSymbolRequest request, Invocation call) {
    return call.parts().actions().decided(terms(request).build());
  }

  @Override
  public Answer execute(SplitSymbolRequest request, Invocation call) {
    String symbol = symbol(request);
    Halts halts = call.parts().halts();
    Halt halt = halts.of(symbol).orElse(Halt.getDefaultInstance());
    Listing listing = halts.listing(symbol).orReference(call.parts().quotes().newest(symbol));
    long expectedCents =
        Math.min(
            listing.reference().cents() * request.getOldShares() / request.getNewShares(),
            ShapeLimits.AMOUNT_CENTS_MAX);
    // Without a halt, nothing tells whether the latest price is of an old share or a new one.
    long knownCents =
        request.getPriceCents() > 0 ? request.getPriceCents() : halt.getToPriceCents();
    Action.Builder terms =
        terms(request).setCashPriceCents(knownCents > 0 ? knownCents : expectedCents);
    Holders.boughtAfterMove(call.parts().state(), symbol).ifPresent(terms::setBoughtAfterMove);
    Answer answer =
        call.parts()
            .actions()
            .begin(terms.build(), verdict(request, halt, listing, expectedCents, call), call);
    if (!answer.isRejected()) {
      halts.beginAction(ReceiptFolder.actionIn(answer), ratio(request), expectedCents, call);
    }
    return answer;
  }

  private Answer verdict(
      SplitSymbolRequest request, Halt halt, Listing listing, long expectedCents, Invocation call) {
    if (halt.getReason().equals(Halts.DELISTED)) {
      return Actions.delisted(halt);
    }
    if (listing.splitRatio().equals(ratio(request))
        && call.timeMillis() - listing.cutMillis() < Settings.DAY_MILLIS) {
      return CallReply.rejected(
          "ALREADY_SPLIT",
          symbol(request)
              + " was split "
              + ratio(request)
              + " less than 24 hours ago, in all of its spellings");
    }
    Answer priced =
        request.getPriceCents() > 0
            ? Answer.done()
            : withoutPrice(request, halt.getToPriceCents(), expectedCents);
    return priced.isRejected() ? priced : afterMove(request, call).orElse(priced);
  }

  /** Who has bought after the split took effect has new shares already. */
  private Optional<Answer> afterMove(SplitSymbolRequest request, Invocation call) {
    StateReader state = call.parts().state();
    return Holders.boughtAfterMove(state, symbol(request))
        .filter(_ -> !request.getMoveWasNoSplit() && Feature.SPLITS_AFTER_MOVES.isIn(state))
        .map(
            move ->
                CallReply.rejected(
                    "BOUGHT_AFTER_MOVE",
                    symbol(request)
                        + " moved from "
                        + Cents.text(move.getFromPriceCents())
                        + " to "
                        + Cents.text(move.getToPriceCents())
                        + ", and has been bought since. If that was this split, do not enter it:"
                        + " it would multiply shares that are new ones already. If that move was"
                        + " no split, add --move-was-no-split"));
  }

  /** A split cannot be undone, and its ratio is easily entered backwards. */
  private static Answer withoutPrice(
      SplitSymbolRequest request, long movedCents, long expectedCents) {
    if (movedCents > 0
        && 2 * Math.max(movedCents, expectedCents) > 3 * Math.min(movedCents, expectedCents)) {
      return CallReply.rejected(
          "RATIO_MISMATCH",
          "after a split of "
              + ratio(request)
              + " (new shares to old) a share would cost about "
              + Cents.text(expectedCents)
              + ", but it costs "
              + Cents.text(movedCents)
              + "; if the ratio is right, also give the price of a new share");
    }
    return movedCents == 0 && request.getNewShares() % request.getOldShares() != 0
        ? CallReply.rejected(
            "PRICE_NEEDED",
            "this ratio can leave fractions: give the price of a new share, at which they become cash")
        : Answer.done();
  }

  private static String ratio(SplitSymbolRequest request) {
    int common =
        BigInteger.valueOf(request.getNewShares())
            .gcd(BigInteger.valueOf(request.getOldShares()))
            .intValue();
    return request.getNewShares() / common + ":" + request.getOldShares() / common;
  }

  private Action.Builder terms(SplitSymbolRequest request) {
    return Action.newBuilder()
        .setClientId(request.getClientId())
        .setType(Actions.SPLIT)
        .setSymbol(symbol(request))
        .setNewShares(request.getNewShares())
        .setOldShares(request.getOldShares())
        .setPriceCents(request.getPriceCents());
  }
}
