package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.SettleSymbolRequest;
import io.rialto.proto.shape.SymbolRules;
import java.util.Locale;
import java.util.Optional;

/** Begins to pay out a delisted stock, once for each client id. */
final class SettleSymbol implements CallRule.OfCommand<SettleSymbolRequest> {

  @Override
  public Class<SettleSymbolRequest> requestType() {
    return SettleSymbolRequest.class;
  }

  @Override
  public Optional<String> fault(SettleSymbolRequest request) {
    return FieldChecks.clientId(request.getClientId())
        .or(() -> SymbolRules.EXCHANGE.check(request.getSymbol()))
        .or(() -> FieldChecks.moneyOrZero("the price", request.getPriceCents()))
        .or(
            () ->
                FieldChecks.unless(
                    request.hasPriceCents(), "a settlement needs a price, which may be 0"));
  }

  @Override
  public CommandKind auditedAs(SettleSymbolRequest request) {
    return CommandKind.DISPLAY_SUMMARY;
  }

  @Override
  public boolean isOfCluster() {
    return true;
  }

  @Override
  public String symbol(SettleSymbolRequest request) {
    return request.getSymbol().toUpperCase(Locale.ROOT);
  }

  @Override
  public boolean isIdTaken(SettleSymbolRequest request, String user, StateReader state) {
    return ReceiptFolder.ofActions(state).named(request.getClientId()).isPresent();
  }

  @Override
  public Optional<Answer> decided(SettleSymbolRequest request, Invocation call) {
    return call.parts().actions().decided(terms(request).build());
  }

  @Override
  public Answer execute(SettleSymbolRequest request, Invocation call) {
    Answer verdict =
        call.parts()
            .halts()
            .of(symbol(request))
            .filter(halt -> halt.getReason().equals(Halts.DELISTED))
            .map(Actions::delisted)
            .orElseGet(Answer::done);
    Answer answer = call.parts().actions().begin(terms(request).build(), verdict, call);
    if (!answer.isRejected()) {
      call.parts().halts().beginAction(ReceiptFolder.actionIn(answer), "", 0, call);
    }
    return answer;
  }

  private Action.Builder terms(SettleSymbolRequest request) {
    return Action.newBuilder()
        .setClientId(request.getClientId())
        .setType(Actions.SETTLEMENT)
        .setSymbol(symbol(request))
        .setPriceCents(request.getPriceCents())
        .setCashPriceCents(request.getPriceCents());
  }
}
