package io.rialto.chaos;

import static io.rialto.chaos.HttpTradingIT.expect;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.ValidatedApi.Answer;
import java.math.BigDecimal;
import java.util.List;

/** The routes and subcommands for groups, in order, on the cluster of {@link HttpTradingIT}. */
record GroupSteps(InProcessCli cli, ValidatedApi root, ValidatedApi bob) {
  private static final String SPLIT =
      "{'clientId':'s','type':'split','symbol':'GRP','newShares':10,'oldShares':1}";
  private static final String BUY = "{'command':'BUY','user':'bob','symbol':'GRP','shares':1}";

  private String run(int exitCode, String line) {
    LinkedCheckout.Ended ended = cli.run((line + " --as root").split(" ", -1));
    assertThat(ended.exitCode()).as(ended.words()).isEqualTo(exitCode);
    return ended.words();
  }

  void depositsToANameWithoutAUserWarn() throws Exception {
    assertThat(run(0, "add Bob 1")).contains("no user Bob", "Did you mean bob?");
    assertThat(run(0, "transfers deposit =cmd 100000"))
        .contains("no user =cmd")
        .doesNotContain("Did you");
    assertThat(run(0, "add bob 1") + run(0, "transfers withdraw Bob 1")).doesNotContain("warning");
    assertThat(root.command("w", "{'command':'ADD','user':'b0b','amount':'1'}").at("/warning"))
        .endsWith("bob?");
    assertThat(
            root.post("/transfers", "{'clientId':'w','user':'BOB','type':'deposit','amount':'1'}")
                .at("/warning"))
        .endsWith("bob?");
    assertThat(
            expect(403, bob.command("w", "{'command':'ADD','user':'Root','amount':'1'}"))
                .at("/warning"))
        .isEmpty();
  }

  void aHaltRejectsCommandsWithItsReason() throws Exception {
    run(0, "users add =cmd");
    run(0, "buy =cmd GRP --shares 3");
    run(0, "commit-buy =cmd");
    run(0, "orders place =cmd sell GRP 3 --limit 99999");
    assertThat(run(0, "summary =cmd"))
        .containsPattern("GRP +3 +available 0")
        .containsPattern("BUY +GRP +3 shares");
    expect(403, bob.post("/halts", "{'symbol':'GRP'}"));
    expect(200, root.post("/halts", "{'symbol':'GRP'}"));
    assertThat(expect(409, bob.command("h", BUY)).at("/detail")).isEqualTo("SYMBOL_HALTED");
    assertThat(run(1, "buy bob GRP 5000")).contains("SYMBOL_HALTED");
    assertThat(bob.get("/halts").at("/halts/0/reason")).isEqualTo("administrator");
    assertThat(bob.get("/quotes/GRP").at("/quote/unusableReason")).isEqualTo("SYMBOL_HALTED");
    assertThat(run(0, "portfolio =cmd"))
        .contains("quote server")
        .containsPattern("GRP +3 .* halted");
    assertThat(run(0, "resume GRP")).contains("trades again");
    assertThat(bob.command("h", BUY).at("/detail")).as("a stored reply").isEqualTo("SYMBOL_HALTED");
    expect(404, root.delete("/halts/GRP"));
    run(0, "halt grp");
    assertThat(run(0, "halts")).contains("GRP");
    expect(200, root.delete("/halts/GRP"));
    String[] key = {"Idempotency-Key", "halt once"};
    expect(200, root.post("/halts", "{'symbol':'GRP'}", key));
    run(0, "resume GRP --request-id resume-once");
    expect(200, root.post("/halts", "{'symbol':'GRP'}", key));
    assertThat(run(0, "halts")).as("after a repeated halt").doesNotContain("GRP");
    assertThat(run(0, "resume GRP --request-id resume-once")).contains("duplicate");
  }

  void badActionsChangeNothing() throws Exception {
    for (String bad :
        List.of(
            SPLIT.replace("10", "4294967306"),
            SPLIT.replace("10", "0"),
            SPLIT.replace("{", "{'user':'bob',"),
            SPLIT.replace("split", "merger"),
            "{'clientId':'s','type':'reset'}",
            "{'clientId':'s','type':'settlement','symbol':'GRP'}")) {
      expect(400, root.post("/actions", bad));
    }
    expect(400, root.call("PATCH", "/rules", "{'fill':'next-price'}"));
    expect(400, root.call("PATCH", "/rules", "{'startingCash':'12 50'}"));
    run(2, "rules set --fills next");
    expect(200, root.call("PATCH", "/rules", root.get("/rules").body().get("rules").toString()));
    expect(403, bob.post("/actions", SPLIT));
    expect(403, bob.get("/ranking.csv"));
    expect(403, bob.get("/trades.csv"));
    expect(403, bob.get("/holdings.csv"));
    expect(403, bob.get("/portfolio?user=ada"));
    assertThat(root.get("/actions").body().get("actions")).isEmpty();
    assertThat(run(1, "split GRP 1:2")).contains("PRICE_NEEDED");
  }

  void actionsChangeThePortfolioAndTheRanking() throws Exception {
    String cursor = root.get("/summary?user=bob").at("/cursor");
    expect(
        200,
        root.call(
            "PATCH",
            "/rules",
            "{'ranking':'everyone','startingCash':'500','minimumPrice':'0','haltOnMovePercent':0}"));
    expect(200, root.post("/actions", SPLIT));
    assertThat(run(0, "split GRP 10:1 --client-id s"))
        .contains("completed", "changed: 1", "canceled: 1", "duplicate");
    Answer held = root.get("/portfolio?user=%3Dcmd");
    assertThat(held.at("/portfolio/positions/0/shares")).isEqualTo("30");
    assertThat(run(0, "portfolio --all --csv")).contains("\n\"'=cmd\",\"GRP\",30,");
    run(0, "settle GRP 100000");
    BigDecimal value =
        new BigDecimal(held.at("/portfolio/cash")).add(BigDecimal.valueOf(3_000_000));

    Answer first = expect(200, bob.get("/ranking?limit=1"));
    assertThat(first.at("/accounts/0/value")).isEqualTo(value.toString());
    assertThat(run(0, "ranking --csv"))
        .contains("\n1,\"'=cmd\"," + first.at("/accounts/0/returnPercent"));
    assertThat(run(0, "ranking")).containsPattern("\n1 +=cmd +\\+");
    run(0, "reset =cmd");
    assertThat(run(0, "orders export"))
        .containsSubsequence(
            ",buy,\"GRP\",3,",
            ",split,\"GRP\",27,",
            ",settlement,\"GRP\",-30,100000.00,3000000.00,",
            ",reset,")
        .doesNotContain("omitted");
    assertThat(root.get("/portfolio?user=%3Dcmd").at("/portfolio/value")).isEqualTo("500.00");
    assertThat(run(0, "actions"))
        .containsSubsequence("reset of =cmd", "GRP at 100000.00", "GRP 10:1");
    assertThat(root.get("/actions").at("/actions/1/cashPrice")).isEqualTo("100000.00");
    assertThat(root.get("/events?after=" + cursor).body().findValuesAsString("type"))
        .contains("split", "settlement", "reset");
    assertThat(run(0, "events --all --after " + cursor)).contains("split of GRP 10:1");
  }

  void aNextPriceCancelIsPending() throws Exception {
    assertThat(run(0, "rules set --fills next-price --price-interval 1d --source-delay 2d"))
        .contains("source delay: 2d", "are canceled");
    assertThat(run(1, "buy bob ABC 5000")).contains("USE_ORDERS", "orders place bob");
    assertThat(run(0, "orders place bob buy ABC 1")).contains("not filled yet");
    String bid =
        "{'clientId':'n1','symbol':'ABC','side':'buy','shares':1,'type':'limit','price':'0.01'}";
    Answer pending = expect(200, bob.delete("/orders/" + bob.post("/orders", bid).at("/order/id")));
    assertThat(pending.at("/order/status")).isEqualTo("open");
    assertThat(pending.body().at("/order/cancelRequested").asLong()).isPositive();
    assertThat(
            run(0, "orders cancel " + bob.post("/orders", bid.replace("n1", "n2")).at("/order/id")))
        .contains("cancel pending", "can still fill");
  }
}
