package io.rialto.client.cli;

import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.ListTiersRequest;
import io.rialto.proto.access.TierLimits;
import io.rialto.proto.shape.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code tiers}: the limits of free and premium users. */
@Command(
    name = "tiers",
    mixinStandardHelpOptions = true,
    description = "Manages the limits of free and premium users. Requires the administrator role.",
    subcommands = {TiersVerb.SetLimits.class, TiersVerb.Show.class})
final class TiersVerb implements Runnable {
  private static final String UNLIMITED = "unlimited";

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "missing subcommand: set or show");
  }

  @Command(
      name = "set",
      description =
          "Changes a tier's limits. Those that are not given stay unchanged. They apply once"
              + " authentication is enabled, and never to administrators.",
      footer =
          """

          A command above a limit gets OVERLOADED with retry_after_millis. The leader counts in \
          memory, so a failover resets the counts. A retry of an applied command with the same \
          sequence number or request id gets its first reply even above the limit, but an order \
          or transfer that is repeated under its client id counts.

          A price counts when the user's command makes the leader fetch it, which can be ahead of \
          the command's turn. It counts once, even if the command is repeated during the lookup. \
          Prices for open limit orders do not count; only the quote proxy's budget bounds those.

          A dump that reaches further back than --history gets PERMISSION_DENIED. With dumplog \
          --limited-history, and in the console, the user gets the permitted part, and is told \
          that there is more. The account and its latest 20 commands are always visible.\
          """)
  static final class SetLimits extends AccessCall implements Callable<Integer> {
    @Mixin ChangeOptions change;

    @Parameters(paramLabel = "free|premium", description = "The tier whose limits to change.")
    private String tier;

    @Option(
        names = "--history",
        paramLabel = "TIME|all",
        description = "How far back a user can read the audit log, such as 30m or 90d.")
    private String history;

    @Option(
        names = "--commands-per-second",
        paramLabel = "N|unlimited",
        description = "How many commands a user may send in a second.")
    private String commands;

    @Option(
        names = "--burst",
        paramLabel = "N",
        description = "How many commands may come at once; 0 is one second's worth.")
    private Integer burst;

    @Option(
        names = "--quotes-per-minute",
        paramLabel = "N|unlimited",
        description = "How many prices may be fetched in a minute for a user's commands.")
    private String quotes;

    @Override
    public Integer call() {
      require(
          tier.equals("free") || tier.equals("premium"), "'" + tier + "' is not free or premium");
      require(
          history != null || commands != null || burst != null || quotes != null,
          "name a limit: --history, --commands-per-second, --burst or --quotes-per-minute");
      TierLimits.Builder limits = TierLimits.newBuilder().setIsPremium(tier.equals("premium"));
      if (history != null) {
        Optional<Duration> window = DurationText.parse(history);
        require(
            window.isPresent() || history.equals("all"), "--history is all, or a time such as 30m");
        limits.setHistoryMillis(window.orElse(Duration.ZERO).toMillis());
      }
      if (commands != null) {
        limits.setCommandsPerSecond(rate("--commands-per-second", commands));
      }
      if (burst != null) {
        require(burst >= 0, "--burst must not be negative");
        limits.setBurst(burst);
      }
      if (quotes != null) {
        limits.setQuotesPerMinute(rate("--quotes-per-minute", quotes));
      }
      return change(
          AccessGrpc.getSetTierMethod(), limits.build(), "the " + tier + " tier is changed");
    }

    /** 0 would read as "none allowed". */
    private int rate(String option, String text) {
      require(
          text.matches("[1-9][0-9]{0,8}|" + UNLIMITED),
          option + " is a number from 1, or " + UNLIMITED);
      return text.equals(UNLIMITED) ? 0 : Integer.parseInt(text);
    }

    private void require(boolean holds, String fault) {
      if (!holds) {
        throw new ParameterException(spec.commandLine(), fault);
      }
    }
  }

  @Command(name = "show", description = "Shows the limits of both tiers.")
  @ReadOnly
  static final class Show extends AccessCall implements Callable<Integer> {
    private static final String LINE = "%-8s %-8s %-11s %-10s %s";

    @Override
    public Integer call() {
      return ask(
          (client, console) -> {
            List<TierLimits> tiers =
                client.list(AccessGrpc.getListTiersMethod(), ListTiersRequest.getDefaultInstance());
            console.print(
                String.format(
                    Locale.ROOT, LINE, "tier", "history", "commands/s", "burst", "quotes/min"));
            tiers.forEach(tier -> console.print(line(tier)));
            return ExitCodes.DONE;
          });
    }

    private static String line(TierLimits tier) {
      int rate = tier.getCommandsPerSecond();
      return String.format(
          Locale.ROOT,
          LINE,
          tier.getIsPremium() ? "premium" : "free",
          tier.getHistoryMillis() == 0
              ? "all"
              : DurationText.of(Duration.ofMillis(tier.getHistoryMillis())),
          limit(rate),
          limit(rate == 0 || tier.getBurst() == 0 ? rate : tier.getBurst()),
          limit(tier.getQuotesPerMinute()));
    }

    private static String limit(int value) {
      return value == 0 ? UNLIMITED : Integer.toString(value);
    }
  }
}
