package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.client.sdk.TradingClient;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.shape.DurationText;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code rules}. */
@Command(
    name = "rules",
    mixinStandardHelpOptions = true,
    description = "Shows and changes the cluster's trading settings.",
    subcommands = {RulesVerb.Show.class, RulesVerb.SetRules.class})
final class RulesVerb {

  private static int showRules(CallVerb verb, CallResult<Rules> result) {
    return verb.show(
        result, (object, rules) -> object.setAll(ResourceJson.of(rules)), GroupText::rules);
  }

  @Command(name = "show", description = "Shows the cluster's trading settings.")
  @ReadOnly
  static final class Show extends CallVerb {
    @Override
    int run(RialtoClient client) {
      return showRules(this, client.trading().rules().join());
    }
  }

  @Command(
      name = "set",
      description = "Changes the cluster's trading settings. Requires the administrator role.")
  static final class SetRules extends CallVerb {
    @Mixin ChangeOptions change;

    @Option(
        names = "--deposits",
        paramLabel = "anyone|administrators",
        description = "Who may deposit and withdraw.")
    private String deposits;

    @Option(
        names = "--starting-cash",
        paramLabel = "AMOUNT",
        converter = CentsOrZero.class,
        description =
            "What a new or reset account begins with; 0 for nothing. An existing account"
                + " gets it only by a reset.")
    private Long startingCashCents;

    @Option(
        names = "--fills",
        paramLabel = "latest-price|next-price",
        description =
            "With next-price, an order fills only at a price dated after it, and buy, sell"
                + " and triggers are rejected. A change to next-price cancels the open orders and"
                + " triggers.")
    private String fills;

    @Option(
        names = "--minimum-price",
        paramLabel = "AMOUNT",
        converter = CentsOrZero.class,
        description = "Nothing is bought below this price; 0 for no minimum.")
    private Long minimumPriceCents;

    @Option(
        names = "--halt-on-move",
        paramLabel = "PERCENT",
        description =
            "Halt a symbol whose price jumps by this much, 1 to 1000; 0 for never. A stock"
                + " that nobody holds or has ordered is not halted.")
    private Integer haltOnMovePercent;

    @Option(
        names = "--recent-price",
        paramLabel = "TIME|off",
        converter = MillisOrOff.class,
        description =
            "Under latest-price, the oldest price at which an order fills. Otherwise it"
                + " waits for the next one. For a delayed source, add its delay. A source that"
                + " gives no time of day needs off. Needs storage format 11.")
    private Long recentPriceMillis;

    @Option(
        names = "--ranking",
        paramLabel = "staff|everyone",
        description = "Who sees the ranking. Staff is every role but traders.")
    private String ranking;

    @Option(
        names = "--market-order-wait",
        paramLabel = "TIME",
        converter = Millis.class,
        description =
            "How long a market order waits for a price, 1m to 30d. Then it expires. A new"
                + " cluster has 5d.")
    private Long marketOrderWaitMillis;

    @Option(
        names = "--price-interval",
        paramLabel = "TIME",
        converter = Millis.class,
        description =
            "How often a symbol with next-price orders is fetched, 1s to 1d. A new cluster"
                + " has 1m. A contest has 15s with simulated prices, and otherwise what suits the"
                + " budget: 1m on the free plan of Finnhub and 8m on that of Twelve Data.")
    private Long priceIntervalMillis;

    @Option(
        names = "--source-delay",
        paramLabel = "TIME",
        converter = Millis.class,
        description =
            "How long a cancel, an expiry or a closing waits for a later price, from the"
                + " price interval to 7d. Keep it above the feed's delay plus the time between two"
                + " fetches. A new cluster has 30m. A contest has 30s with simulated prices, and"
                + " otherwise 20m plus two price intervals, but at least 30m.")
    private Long sourceDelayMillis;

    @Option(
        names = "--client-id-retention",
        paramLabel = "TIME",
        converter = Millis.class,
        description =
            "How long ended orders and transfers are kept with their client ids, 10m to"
                + " 3650d. A new cluster has 30d, and a contest 400d.")
    private Long clientIdRetentionMillis;

    @Option(
        names = "--opens",
        paramLabel = "TIME|none",
        converter = Bound.class,
        description = "When trading begins, such as 2030-03-04T09:30-05:00.")
    private Long opensMillis;

    @Option(
        names = "--closes",
        paramLabel = "TIME|now|none",
        converter = Close.class,
        description =
            "When trading ends, and the final ranking is taken. A later time, or none,"
                + " extends or reopens the contest. It cannot be in the past. With real prices,"
                + " choose a few minutes after the market closes.")
    private Long closesMillis;

    @Option(
        names = "--daily-closing",
        paramLabel = "TIME|off",
        description =
            "When all accounts are valued each day, such as 17:00-05:00 or 22:00Z. A time"
                + " such as 16:30 or 4:30PM gets this host's current offset from UTC. The offset"
                + " stays fixed when daylight saving time begins or ends.")
    private String dailyClosing;

    @Option(
        names = "--position-limit",
        paramLabel = "PERCENT",
        description =
            "The most that an account may put into one stock, as a percentage of the"
                + " starting cash, 1 to 1000; 0 for no limit. It counts what the shares have cost,"
                + " and what open buys have reserved.")
    private Integer positionLimitPercent;

    @Option(
        names = "--contest-name",
        paramLabel = "TEXT",
        description = "At most 80 characters; '' for none.")
    private String contestName;

    private SetRulesRequest request() {
      SetRulesRequest.Builder request = SetRulesRequest.newBuilder();
      Optional.ofNullable(deposits).ifPresent(request::setDeposits);
      Optional.ofNullable(startingCashCents).ifPresent(request::setStartingCashCents);
      Optional.ofNullable(fills).ifPresent(request::setFills);
      Optional.ofNullable(minimumPriceCents).ifPresent(request::setMinimumPriceCents);
      Optional.ofNullable(haltOnMovePercent).ifPresent(request::setHaltOnMovePercent);
      Optional.ofNullable(recentPriceMillis).ifPresent(request::setRecentPriceMillis);
      Optional.ofNullable(ranking).ifPresent(request::setRanking);
      Optional.ofNullable(marketOrderWaitMillis).ifPresent(request::setMarketOrderWaitMillis);
      Optional.ofNullable(priceIntervalMillis).ifPresent(request::setPriceIntervalMillis);
      Optional.ofNullable(sourceDelayMillis).ifPresent(request::setSourceDelayMillis);
      Optional.ofNullable(clientIdRetentionMillis).ifPresent(request::setClientIdRetentionMillis);
      Optional.ofNullable(opensMillis).ifPresent(request::setOpensMillis);
      Optional.ofNullable(closesMillis).ifPresent(request::setClosesMillis);
      Optional.ofNullable(dailyClosing)
          .map(time -> time.equals("none") ? "off" : filter("--daily-closing", time))
          .map(time -> HumanInput.timeOfDay(time) + (isDailyClosingLocal() ? localOffset() : ""))
          .ifPresent(request::setDailyClosing);
      Optional.ofNullable(positionLimitPercent).ifPresent(request::setPositionLimitPercent);
      Optional.ofNullable(contestName).map(String::strip).ifPresent(request::setContestName);
      return request.build();
    }

    private boolean isDailyClosingLocal() {
      return dailyClosing != null && HumanInput.timeOfDay(dailyClosing).matches("\\d\\d:\\d\\d");
    }

    private static String localOffset() {
      return OffsetDateTime.now(ZoneId.systemDefault()).getOffset().getId();
    }

    @Override
    int run(RialtoClient client) {
      require(request().getSerializedSize() > 0, "give at least one setting to change");
      return withCaller(client, caller -> change(client, caller));
    }

    private int change(RialtoClient client, WhoAmIReply caller) {
      CallResult<Rules> before = client.trading().rules().join();
      if (!before.isDone()) {
        return fail(before.reply());
      }
      CallResult<Rules> after =
          client.trading().withRequestId(change.id()).setRules(auditName(caller), request()).join();
      int exitCode = showRules(this, after);
      if (after.isDone()) {
        explainChange(before.orElseThrow(), caller.getIsClosed());
        explainReopening(before.orElseThrow().getClosesMillis(), after);
      }
      return exitCode;
    }

    private void explainChange(Rules before, boolean hasAuthentication) {
      if (!hasAuthentication && "administrators".equals(deposits)) {
        warnOfNoEffect("--deposits administrators");
      }
      if (!hasAuthentication && "staff".equals(ranking)) {
        warnOfNoEffect("--ranking staff");
      }
      if (fills != null && !fills.equals(before.getFills())) {
        complain(
            fills.equals("next-price")
                ? "orders and armed triggers from latest-price are canceled at their symbol's next"
                    + " quote, and pending buys and sells can no longer be committed"
                : "nothing is canceled: open next-price orders keep their terms");
      }
      if (isDailyClosingLocal()) {
        complain(
            "the daily closing is at "
                + request().getDailyClosing()
                + ", with the current offset of this host's time zone, "
                + ZoneId.systemDefault()
                + ". It does not follow daylight saving time");
      }
      if (startingCashCents != null && startingCashCents != before.getStartingCashCents()) {
        complain("an existing account gets the starting cash only by ./rialto reset USER");
      }
    }

    private void explainReopening(long closedMillis, CallResult<Rules> after) {
      if (closedMillis != 0
          && closedMillis < after.reply().getLogTimeMillis()
          && closedMillis != after.orElseThrow().getClosesMillis()) {
        complain(
            "the contest is reopened: its final ranking is withdrawn with its corrections, and no order is revived");
      }
    }

    private void warnOfNoEffect(String setting) {
      warn(
          setting
              + " has no effect while authentication is disabled, because every caller is an"
              + " administrator. To enable it: ./rialto access enable USER");
    }
  }

  /** Reads the open or the close. The host's zone is no default: it is rarely the traders'. */
  static final class Bound implements ITypeConverter<Long> {
    private static final String RULE =
        "must be none, or a time after 1970 with its zone, such as 2030-04-12T16:05-04:00";

    @Override
    public Long convert(String text) {
      if (text.equals("none")) {
        return 0L;
      }
      return HumanInput.millis(text).orElseThrow(() -> new TypeConversionException(RULE));
    }
  }

  /** Also reads {@code now}, which the cluster's clock decides. */
  static final class Close implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return text.equals("now")
          ? Long.valueOf(TradingClient.CLOSES_NOW)
          : new Bound().convert(text);
    }
  }

  /** Reads a duration, or {@code off} as 0. */
  static final class MillisOrOff implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return text.equals("off") ? Long.valueOf(0) : new Millis().convert(text);
    }
  }

  /** Reads a duration. */
  static final class Millis implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return DurationText.parse(text)
          .orElseThrow(() -> new TypeConversionException("must be a time such as 12h or 30d"))
          .toMillis();
    }
  }
}
