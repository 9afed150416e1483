package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.rows.RowSink;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.AccountActivity;
import io.rialto.proto.calls.ActivityPage;
import io.rialto.proto.calls.ListActivityRequest;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Pages through the {@link Activity} of all accounts. It reads one row for each, unless a quote's
 * fills are unfinished. A cursor is a user.
 */
final class ListActivity implements CallRule.OfQuery<ListActivityRequest> {
  @Override
  public Class<ListActivityRequest> requestType() {
    return ListActivityRequest.class;
  }

  @Override
  public Optional<String> fault(ListActivityRequest request) {
    return FieldChecks.limit(request.getLimit());
  }

  @Override
  public Answer answer(ListActivityRequest request, QueryContext context) {
    StateReader state = context.state();
    int size = FieldChecks.pageSize(request.getLimit());
    List<String> users = AccountReader.usersAfter(state, request.getAfter(), size + 1);
    Collection<Round> rounds = Rounds.read(state);
    ActivityPage.Builder page =
        ActivityPage.newBuilder().setNext(users.size() > size ? users.get(size - 1) : "");
    for (String user : users.subList(0, Math.min(size, users.size()))) {
      Account account = Account.load(new UserRows(user, state, RowSink.NOWHERE));
      Settlement.anticipateTurns(account, state, rounds);
      page.addAccounts(shown(account));
    }
    return CallReply.done(page.build());
  }

  private static AccountActivity shown(Account account) {
    Activity activity = account.activity();
    AccountActivity.Builder shown =
        AccountActivity.newBuilder()
            .setUser(account.user())
            .setStocks(account.holdingCount())
            .setLastTradeMillis(activity.lastTradeMillis())
            .setResetMillis(activity.resetMillis());
    return (activity.isComplete() ? shown.setTrades(activity.trades()) : shown).build();
  }
}
