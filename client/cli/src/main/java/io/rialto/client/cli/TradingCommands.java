package io.rialto.client.cli;

import io.rialto.proto.trading.CommandKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The verbs of this module, for the program that puts all verbs together. */
public final class TradingCommands {

  private TradingCommands() {}

  /** Fresh picocli command specifications, to be added as subcommands under their own names. */
  public static List<Object> all() {
    return named(name -> true);
  }

  /** Only some of them, because reading the options of all takes a third of a start. */
  public static List<Object> named(Predicate<String> isWanted) {
    List<Object> verbs = new ArrayList<>();
    for (TradingVerb.Shape shape : TradingVerb.SHAPES) {
      if (isWanted.test(verbOf(shape.kind()))) {
        verbs.add(TradingVerb.spec(shape));
      }
    }
    for (Object verb :
        List.of(
            new OrdersVerb(),
            new TransfersVerb(),
            new EventsVerb(),
            new PriceVerb(),
            new PricesVerb(),
            new CompaniesVerb(),
            new ClassVerb(),
            new RulesVerb(),
            new PortfolioVerb(),
            new RankingVerb(),
            new HaltVerb.Begin(),
            new HaltVerb.Resume(),
            new HaltVerb.ListHalts(),
            new ActionVerb.Split(),
            new ActionVerb.Settle(),
            new ActionVerb.Reset(),
            new ActionVerb.ListActions(),
            new SummaryVerb(),
            new WatchVerb(),
            new DumplogVerb(),
            new LogInVerb(),
            new LogOutVerb(),
            new UsersVerb(),
            new AccessVerb(),
            new TiersVerb(),
            new InvitationsVerb(),
            new KeysVerb(),
            new ArchiveVerb())) {
      if (isWanted.test(verb.getClass().getAnnotation(Command.class).name())) {
        verbs.add(spec(verb));
      }
    }
    return verbs;
  }

  /** Whether a verb is of use to trading alone, so that another machine may have its name. */
  public static boolean isOfTrading(String verb) {
    return Subcommands.isOfTrading(verb);
  }

  /** The verb that sends a command: {@code COMMIT_BUY} is {@code commit-buy}. */
  static String verbOf(CommandKind kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static CommandSpec spec(Object verb) {
    CommandSpec spec = CommandSpec.forAnnotatedObject(verb);
    spec.usageMessage().exitCodeListHeading("%nExit codes:%n");
    spec.usageMessage().exitCodeList(exitCodes());
    return spec;
  }

  static Map<String, String> exitCodes() {
    Map<String, String> codes = new LinkedHashMap<>();
    for (String line : ExitCodes.LIST) {
      codes.put(line.substring(0, 1), line.substring(2));
    }
    return codes;
  }
}
