package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.TradingClient;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.GetClosingRequest;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.HaltPage;
import io.rialto.proto.calls.ListHaltsRequest;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Waits for the final ranking, up to one deadline. The closing needs no waiter. */
final class FinalRanking {
  private static final long POLL_MILLIS_MIN = 50;
  private static final long POLL_MILLIS_MAX = 3_000;
  private static final int PAGE_PRICES = 1_000;

  private final TradingClient trading;
  private final Consumer<String> progress;
  private final long waitNanosMax;
  private final long begunNanos = System.nanoTime();
  private long pauseMillis = POLL_MILLIS_MIN;

  /** The lines of the previous poll, which are not printed again. */
  private Set<String> shown = Set.of();

  FinalRanking(TradingClient trading, Consumer<String> progress, long waitNanosMax) {
    this.trading = trading;
    this.progress = progress;
    this.waitNanosMax = waitNanosMax;
  }

  CallResult<RankingPage> await() {
    return await(waiting -> false);
  }

  /**
   * Once the cluster has answered, an outage does not end the wait.
   *
   * @param decide sees the prices that are waiting, and says whether it has decided some
   */
  CallResult<RankingPage> await(Predicate<ClosingPage> decide) {
    CallResult<RankingPage> result = trading.finalRanking().join();
    if (!isPending(result.reply())) {
      return result;
    }
    while (isPending(result.reply()) || isOutage(result)) {
      if (isPending(result.reply())) {
        describe(decide).ifPresent(this::show);
      } else {
        show(List.of("still waiting, although the cluster does not answer"));
      }
      if (!pause()) {
        return failure(timedOut(result.reply()));
      }
      result = trading.finalRanking().join();
    }
    if (result.reply().getCode() == ResultCode.NOT_LOGGED_IN) {
      progress.accept(
          "the login ended during the wait, which does not affect the closing: run"
              + " `./rialto login USER --remember`, and then this command again");
    }
    return result;
  }

  /** Waits before the next attempt; false if the deadline has passed. */
  boolean pause() {
    long leftNanos = waitNanosMax - (System.nanoTime() - begunNanos);
    LockSupport.parkNanos(Math.min(leftNanos, TimeUnit.MILLISECONDS.toNanos(pauseMillis)));
    pauseMillis = Math.min(2 * pauseMillis, POLL_MILLIS_MAX);
    return leftNanos > 0;
  }

  static Reply timedOut(Reply last) {
    return last.toBuilder()
        .setCode(ResultCode.UNAVAILABLE)
        .setMessage("there was no final ranking by the deadline")
        .build();
  }

  static CallResult<RankingPage> failure(Reply reply) {
    return new CallResult<>(reply, Optional.empty());
  }

  static boolean isPending(Reply reply) {
    return reply.getCode() == ResultCode.RULE_FAILED && reply.getReason().equals("NOT_FINAL_YET");
  }

  private static boolean isOutage(CallResult<RankingPage> result) {
    return result.kind() == CommandResult.Kind.RETRY;
  }

  static boolean isAbsent(CallResult<ClosingPage> result) {
    return result.reply().getReason().equals("NO_SUCH_CLOSING");
  }

  private void show(List<String> lines) {
    lines.stream().filter(line -> !shown.contains(line)).forEach(progress);
    shown = Set.copyOf(lines);
  }

  /** Empty if a read fails; the next read of the ranking meets the same cause if it lasts. */
  private Optional<List<String>> describe(Predicate<ClosingPage> decide) {
    CallResult<Rules> rules = trading.rules().join();
    if (!rules.isDone()) {
      return Optional.empty();
    }
    CallResult<ClosingPage> closing = newestClosing(true);
    if (!closing.isDone() && !isAbsent(closing)) {
      return Optional.empty();
    }
    ClosingPage page = closing.body().orElse(ClosingPage.getDefaultInstance());
    if (decide.test(page)) {
      return Optional.empty();
    }
    // Log time lags while the cluster is idle.
    long nowMillis = Math.max(rules.reply().getLogTimeMillis(), System.currentTimeMillis());
    return halts(page)
        .map(halts -> new ClosingText(rules.orElseThrow(), halts, nowMillis).progress(page));
  }

  /** By symbol. They are read only if the closing waits for one. */
  private Optional<Map<String, Halt>> halts(ClosingPage closing) {
    Map<String, Halt> halts = new HashMap<>();
    ListHaltsRequest.Builder request = ListHaltsRequest.newBuilder().setLimit(PAGE_PRICES);
    boolean hasMore = closing.getPricesList().stream().anyMatch(ClosingText::isHalted);
    while (hasMore) {
      CallResult<HaltPage> page = trading.halts(request.build()).join();
      if (!page.isDone()) {
        return Optional.empty();
      }
      page.orElseThrow().getHaltsList().forEach(halt -> halts.put(halt.getSymbol(), halt));
      request.setAfter(page.orElseThrow().getNext());
      hasMore = !request.getAfter().isEmpty();
    }
    return Optional.of(halts);
  }

  /** With all pages of its prices. */
  CallResult<ClosingPage> newestClosing(boolean onlyWaiting) {
    GetClosingRequest.Builder request =
        GetClosingRequest.newBuilder().setWaiting(onlyWaiting).setLimit(PAGE_PRICES);
    List<ClosingPrice> prices = new ArrayList<>();
    while (true) {
      CallResult<ClosingPage> result = trading.closing(request.build()).join();
      if (!result.isDone()) {
        return result;
      }
      ClosingPage page = result.orElseThrow();
      prices.addAll(page.getPricesList());
      if (page.getNext().isEmpty()) {
        return new CallResult<>(
            result.reply(),
            Optional.of(page.toBuilder().clearPrices().addAllPrices(prices).build()));
      }
      request.setNumber(page.getClosing().getNumber()).setAfter(page.getNext());
    }
  }
}
