package io.rialto.client.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.RankingPage;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ranking}. It prints nothing until it has all pages. */
@Command(
    name = "ranking",
    description =
        "Ranks all accounts by return, at one log index. Old prices are fetched again in the"
            + " background, for the next call.")
final class RankingVerb extends CallVerb {
  @Option(names = "--csv", description = "Print CSV for a spreadsheet.")
  private boolean csv;

  @Override
  int run(RialtoClient client) {
    require(!(csv && json), "--csv and --json exclude each other");
    CallResult<RankingPage> result = client.trading().ranking().join();
    if (csv && result.isDone()) {
      printCsv(result.orElseThrow());
    }
    return show(
        result,
        RankingVerb::addJson,
        ranking -> csv ? List.of() : ValueText.at(ranking.getTimeMillis()).ranking(ranking));
  }

  /** Accounts are converted as they are written: a tree of all of them is large. */
  private static void addJson(ObjectNode object, RankingPage ranking) {
    object.setAll(GroupJson.of(ranking.toBuilder().clearAccounts().build()));
    object.putPOJO("accounts", ranking.getAccountsList().stream().map(GroupJson::of).iterator());
  }

  private void printCsv(RankingPage ranking) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(RankingCsv.HEADER);
    ranking.getAccountsList().forEach(account -> out.print(RankingCsv.row(account, ranking)));
    out.flush();
    ValueText.unranked(ranking).ifPresent(this::complain);
  }
}
