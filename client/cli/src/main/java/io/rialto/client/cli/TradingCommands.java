package io.rialto.client.cli;

import io.rialto.proto.trading.CommandKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/** The verbs of this module, for the program that puts all verbs together. */
public final class TradingCommands {

  private TradingCommands() {}

  /** Fresh picocli command specifications, to be added as subcommands under their own names. */
  public static List<Object> all() {
    List<Object> verbs = new ArrayList<>();
    for (TradingVerb.Shape shape : TradingVerb.SHAPES) {
      verbs.add(TradingVerb.spec(shape));
    }
    verbs.add(spec(OrdersVerb::new));
    verbs.add(spec(TransfersVerb::new));
    verbs.add(spec(EventsVerb::new));
    verbs.add(spec(PriceVerb::new));
    verbs.add(spec(RulesVerb::new));
    verbs.add(spec(PortfolioVerb::new));
    verbs.add(spec(RankingVerb::new));
    verbs.add(spec(HaltVerb.Begin::new));
    verbs.add(spec(HaltVerb.Resume::new));
    verbs.add(spec(HaltVerb.ListHalts::new));
    verbs.add(spec(ActionVerb.Split::new));
    verbs.add(spec(ActionVerb.Settle::new));
    verbs.add(spec(ActionVerb.Reset::new));
    verbs.add(spec(ActionVerb.ListActions::new));
    verbs.add(spec(SummaryVerb::new));
    verbs.add(spec(WatchVerb::new));
    verbs.add(spec(DumplogVerb::new));
    verbs.add(spec(LogInVerb::new));
    verbs.add(spec(LogOutVerb::new));
    verbs.add(spec(UsersVerb::new));
    verbs.add(spec(AccessVerb::new));
    verbs.add(spec(TiersVerb::new));
    verbs.add(spec(InvitationsVerb::new));
    verbs.add(spec(KeysVerb::new));
    verbs.add(spec(ArchiveVerb::new));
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

  private static CommandSpec spec(Supplier<Object> verb) {
    CommandSpec spec = CommandSpec.forAnnotatedObject(verb.get());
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
