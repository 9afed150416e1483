package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.trading.ClusterNames;
import io.rialto.node.machine.trading.Detail;
import io.rialto.node.machine.trading.MissingQuote;
import io.rialto.node.machine.trading.Queries;
import io.rialto.node.machine.trading.Quote;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.GetClosingRequest;
import io.rialto.proto.calls.ListValuesRequest;
import io.rialto.proto.calls.SetClosingPriceRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.ValueHistory;
import java.util.List;

/**
 * What storage format 8 adds to {@link Format7Script}: a contest whose final closing is choosing
 * its prices. The assertions also run against frozen fixtures, so the values here must not change.
 */
record Format8Script(FeatureScript.Log log, long nowMillis) {
  private static final long UNTIL_CLOSE_MILLIS = 60_000;
  private static final int ENTRIES_MAX = 100;

  EntryResult beforeSnapshot() throws Exception {
    SetRulesRequest hours =
        SetRulesRequest.newBuilder()
            .setOpensMillis(nowMillis)
            .setClosesMillis(nowMillis + UNTIL_CLOSE_MILLIS)
            .build();
    log.append(nowMillis, List.of(), List.of(Format7Script.call(hours)));
    applyWhatIsDue(log, nowMillis);
    return log.append(nowMillis + 1, List.of(scheduled(5_100, nowMillis + 1)), List.of());
  }

  /** Changes those rows, so that replaying the log has to decode them. */
  void afterSnapshot() throws Exception {
    log.append(nowMillis + 1, List.of(new MissingQuote("GOOGL", Detail.UNKNOWN_SYMBOL)), List.of());
  }

  /** Both parts of the script took effect, and their rows decode to what was written. */
  static void assertStored(StateView view) {
    ClosingPage page = closing(view);
    assertThat(page.getClosing().getFinal()).isTrue();
    assertThat(page.getClosing().getStatus()).isEqualTo("pricing");
    assertThat(page.getPricesList())
        .extracting(
            ClosingPrice::getSymbol,
            price -> price.hasPriceCents() ? price.getPriceCents() : null,
            ClosingPrice::getProblem)
        .contains(tuple("NVDA", 5_100L, ""), tuple("GOOGL", null, "UNKNOWN_SYMBOL"));
  }

  /** The closing goes on, and values an account at the price that it had stored. */
  static void assertClosingEnds(InProcessCluster node) throws Exception {
    ClosingPage page;
    try (StateView view = node.only().machine().view()) {
      page = closing(view);
    }
    long late = page.getClosing().getWaitsUntilMillis() + 1;
    FeatureScript.Log log = FeatureScript.Log.of(node);
    List<Operation> decisions =
        page.getPricesList().stream()
            .filter(price -> !price.hasPriceCents())
            .map(
                price ->
                    SetClosingPriceRequest.newBuilder()
                        .setSymbol(price.getSymbol())
                        .setPriceCents(1)
                        .build())
            .map(Format7Script::call)
            .toList();
    log.append(late, List.of(scheduled(9_900, late)), decisions);
    applyWhatIsDue(log, late);
    try (StateView view = node.viewAt(node.submit(late).index())) {
      ListValuesRequest values = ListValuesRequest.newBuilder().setUser("gina").build();
      // $4,500 and ten shares at $51.
      assertThat(new Queries(view).ask(values, ValueHistory.parser()).getValuesList())
          .extracting(value -> value.getPortfolio().getValueCents())
          .containsExactly(501_000L);
    }
  }

  private static void applyWhatIsDue(FeatureScript.Log log, long millis) throws Exception {
    boolean isDue = true;
    for (int entries = 0; isDue && entries < ENTRIES_MAX; entries++) {
      isDue = log.append(millis, List.of(), List.of()).moreIsDue();
    }
  }

  private static ClosingPage closing(StateView view) {
    return new Queries(view).ask(GetClosingRequest.getDefaultInstance(), ClosingPage.parser());
  }

  private static Fact scheduled(long cents, long millis) {
    return new Quote(
        "NVDA",
        cents,
        ClusterNames.SCHEDULE,
        0,
        0,
        millis,
        millis,
        "key",
        "proxy",
        "key-1",
        new byte[] {1});
  }
}
