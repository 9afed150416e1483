package io.rialto.client.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.SetClosingPriceRequest;
import io.rialto.proto.shape.SymbolSpelling;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code ranking}. It prints nothing until it has all pages. */
@Command(
    name = "ranking",
    description =
        "Ranks all accounts by return, at one log index. Old prices are fetched again in the"
            + " background, for the next call.")
final class RankingVerb extends CallVerb {
  @Option(names = "--csv", description = "Print CSV for a spreadsheet.")
  private boolean csv;

  @Option(
      names = "--final",
      description =
          "Wait for the contest's final ranking, with progress on standard error. Only an"
              + " explicit --deadline limits the wait.")
  private boolean isFinal;

  @Option(
      names = "--price",
      paramLabel = "SYMBOL=PRICE",
      converter = Decision.class,
      description =
          "With --final: decide a price that the closing cannot get, such as FB=190.00. Can be"
              + " repeated. Requires the administrator role.")
  private List<SetClosingPriceRequest> decisions = new ArrayList<>();

  @Override
  int run(RialtoClient client) {
    require(!(csv && json), "--csv and --json exclude each other");
    require(isFinal || decisions.isEmpty(), "--price needs --final");
    require(
        decisions.stream().map(SetClosingPriceRequest::getSymbol).distinct().count()
            == decisions.size(),
        "--price names a stock twice");
    if (!isFinal) {
      return print(client.trading().ranking().join());
    }
    FinalRanking ranking = new FinalRanking(client.trading(), this::complain);
    if (decisions.isEmpty()) {
      return await(ranking);
    }
    return withCaller(
        client,
        caller ->
            ranking
                .decide(auditName(caller), decisions)
                .map(this::fail)
                .orElseGet(() -> await(ranking)));
  }

  private int await(FinalRanking ranking) {
    boolean isLimited = spec.commandLine().getParseResult().hasMatchedOption("--deadline");
    return print(ranking.await(isLimited ? deadline().toNanos() : Long.MAX_VALUE));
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
    ValueText.unranked(ranking).ifPresent(this::complain);
    ValueText.warnings(ranking).ifPresent(this::warn);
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
          .setSymbol(SymbolSpelling.canonical(text.substring(0, sign)))
          .setPriceCents(new CentsOrZero().convert(text.substring(sign + 1)))
          .build();
    }
  }
}
