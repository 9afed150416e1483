package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.files.StandardOutput;
import io.rialto.proto.calls.CorrectRankingRequest;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.SetClosingPriceRequest;
import io.rialto.proto.shape.SymbolSpelling;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.node.ObjectNode;

/** {@code ranking}. It prints nothing until it has all pages. */
@Command(
    name = "ranking",
    description = "Ranks all accounts by return, at one log index and at fresh prices.")
@ReadOnly(unless = {"--price", "--accept", "--leave-out", "--put-back"})
final class RankingVerb extends CallVerb {
  @Mixin ChangeOptions change;

  @Mixin private FreshPrices prices;

  @Option(names = "--csv", description = "Print CSV for a spreadsheet.")
  private boolean csv;

  @Option(
      names = "--final",
      description =
          "Wait for the contest's final ranking, with progress on standard error. Only an"
              + " explicit --deadline limits the wait. You can interrupt it, or start it early"
              + " if your login outlasts the wait.")
  private boolean isFinal;

  @Option(
      names = "--price",
      paramLabel = "SYMBOL=PRICE",
      converter = Decision.class,
      description =
          "With --final: decide or replace a final price, such as FB=190.00. Can be"
              + " repeated. This and the next three options require the administrator role. Give"
              + " the price of a share as it was held at the close, even if the stock has split"
              + " since.")
  private List<SetClosingPriceRequest> decisions = new ArrayList<>();

  @Option(
      names = "--accept",
      paramLabel = "previous|later|fetched",
      description =
          "With --final: for the stocks that have only a price from well after the close,"
              + " take the previous closing's prices, or those later ones. fetched takes the"
              + " prices that are in doubt as they are. While the subcommand waits, it also"
              + " accepts that set for stocks that are fetched later.")
  private String accept;

  @Option(
      names = "--leave-out",
      paramLabel = "USER",
      description =
          "With --final: remove a user from the final ranking. Can be repeated. Prices"
              + " that you give before the ranking is stored apply first, and users as a second"
              + " change.")
  private List<String> leaveOut = new ArrayList<>();

  @Option(
      names = "--put-back",
      paramLabel = "USER",
      description = "With --final: rank a user who is left out. Can be repeated.")
  private List<String> putBack = new ArrayList<>();

  @Override
  int run(RialtoClient client) {
    require(!(csv && json), "--csv and --json exclude each other");
    CorrectRankingRequest correction = correction();
    if (!isFinal) {
      return prices.then(
          this, client, "", index -> print(client.trading().rankingFrom(index).join()));
    }
    FinalRanking ranking = new FinalRanking(client.trading(), this::complain, longWaitNanos());
    if (correction.getSerializedSize() == 0) {
      return print(ranking.await());
    }
    StandardOutput.noteChange("ranking --final shows the corrected ranking");
    return withCaller(
        client,
        caller ->
            print(
                new RankingCorrection(
                        client.trading(), ranking, auditName(caller), change, this::complain)
                    .apply(correction)));
  }

  private CorrectRankingRequest correction() {
    for (String option : List.of("--price", "--accept", "--leave-out", "--put-back")) {
      require(isFinal || !isGiven(option), option + " needs --final");
    }
    require(
        decisions.stream().map(SetClosingPriceRequest::getSymbol).distinct().count()
            == decisions.size(),
        "--price names a stock twice");
    require(
        accept == null
            || List.of(
                    RankingCorrection.PREVIOUS, RankingCorrection.LATER, RankingCorrection.FETCHED)
                .contains(accept),
        "--accept must be previous, later or fetched");
    return CorrectRankingRequest.newBuilder()
        .addAllPrices(decisions)
        .setAccept(accept == null ? "" : accept)
        .addAllLeaveOut(leaveOut)
        .addAllPutBack(putBack)
        .build();
  }

  private int print(CallResult<RankingPage> result) {
    if (csv && result.isDone()) {
      printCsv(result.orElseThrow());
    }
    return show(result, RankingVerb::addJson, ranking -> csv ? List.of() : lines(ranking));
  }

  /** A closing's prices are as old as they were at its time, so that its text never changes. */
  private static List<String> lines(RankingPage ranking) {
    long millis = ranking.getTimeMillis();
    return (ranking.hasClosing() ? new ValueText(millis) : ValueText.at(millis)).ranking(ranking);
  }

  /** Accounts are converted as they are written: a tree of all of them is large. */
  private static void addJson(ObjectNode object, RankingPage ranking) {
    object.setAll(GroupJson.of(ranking.toBuilder().clearAccounts().build()));
    object.putPOJO("accounts", ranking.getAccountsList().stream().map(GroupJson::of).iterator());
  }

  private void printCsv(RankingPage ranking) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(RankingCsv.HEADER);
    for (int place = 0; place < ranking.getAccountsCount(); place++) {
      out.print(RankingCsv.row(ranking, place));
    }
    out.flush();
    ValueText.notes(ranking).forEach(this::complain);
    ValueText.doubts(ranking).forEach(this::warn);
  }

  /** Reads {@code SYMBOL=PRICE}. A symbol can contain an equals sign. */
  static final class Decision implements ITypeConverter<SetClosingPriceRequest> {
    @Override
    public SetClosingPriceRequest convert(String text) {
      int sign = text.lastIndexOf('=');
      if (sign < 1) {
        throw new TypeConversionException("must be SYMBOL=PRICE, such as FB=190.00");
      }
      return SetClosingPriceRequest.newBuilder()
          .setSymbol(SymbolSpelling.canonical(HumanInput.symbol(text.substring(0, sign))))
          .setPriceCents(new CentsOrZero().convert(text.substring(sign + 1)))
          .build();
    }
  }
}
