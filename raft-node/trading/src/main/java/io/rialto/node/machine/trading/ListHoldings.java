package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.AccountPosition;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.HoldingPage;
import io.rialto.proto.calls.ListHoldingsRequest;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.Position;
import java.util.List;
import java.util.Optional;

/**
 * Pages through the holdings of all accounts. A cursor is a user who is finished, or a user, a
 * comma and a symbol.
 */
final class ListHoldings implements CallRule.OfQuery<ListHoldingsRequest> {
  @Override
  public Class<ListHoldingsRequest> requestType() {
    return ListHoldingsRequest.class;
  }

  @Override
  public Optional<String> fault(ListHoldingsRequest request) {
    return FieldChecks.limit(request.getLimit());
  }

  @Override
  public Answer answer(ListHoldingsRequest request, QueryContext context) {
    StateReader state = context.state();
    if (request.getUsersOnly()) {
      return CallReply.done(users(state, request));
    }
    HoldingPage.Builder page =
        read(state, request.getAfter().split(",", 2), FieldChecks.pageSize(request.getLimit()));
    ClosingRows rows = new ClosingRows(state);
    rows.newestStored(Closing::getFinal)
        .ifPresent(
            closing ->
                page.getHoldingsBuilderList()
                    .forEach(holding -> addFinalPrice(holding, rows, closing)));
    return CallReply.done(page.build());
  }

  private static HoldingPage users(StateReader state, ListHoldingsRequest request) {
    int size = FieldChecks.pageSize(request.getLimit());
    List<String> users = AccountReader.usersAfter(state, request.getAfter(), size);
    return HoldingPage.newBuilder()
        .addAllUsers(users)
        .setNext(users.size() == size ? users.get(size - 1) : "")
        .setFeedAfterLogIndex(Lineage.in(state).first().afterIndex())
        .build();
  }

  private static HoldingPage.Builder read(StateReader state, String[] cursor, int size) {
    List<String> users = AccountReader.usersAfter(state, cursor[0], size);
    HoldingPage.Builder page =
        HoldingPage.newBuilder().setNext(users.size() == size ? users.get(size - 1) : "");
    if (cursor.length > 1) {
      users.add(0, cursor[0]);
    }
    Valuation valuation = new Valuation(state);
    for (String user : users) {
      String after = user.equals(cursor[0]) ? cursor[1] : "";
      for (Position position :
          valuation
              .of(user, Integer.MAX_VALUE)
              .map(Portfolio::getPositionsList)
              .orElse(List.of())) {
        if (position.getSymbol().compareTo(after) > 0) {
          page.addHoldingsBuilder().setUser(user).setPosition(position);
        }
        if (page.getHoldingsCount() == size) {
          return page.setNext(user + "," + position.getSymbol());
        }
      }
    }
    return page;
  }

  private static void addFinalPrice(
      AccountPosition.Builder holding, ClosingRows rows, Closing closing) {
    String symbol = holding.getPosition().getSymbol();
    if (new Listings(rows.state()).of(symbol).cutMillis() <= closing.getValuedMillis()) {
      rows.price(closing, symbol)
          .filter(ClosingPrice::hasPriceCents)
          .ifPresent(price -> holding.setFinalPriceCents(price.getPriceCents()));
    }
  }
}
