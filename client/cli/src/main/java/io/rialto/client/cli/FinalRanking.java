package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.TradingClient;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.GetClosingRequest;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.SetClosingPriceRequest;
import io.rialto.proto.shape.Money;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Decides prices for the final closing, and waits for its ranking. The closing needs no waiter. */
final class FinalRanking {
  private static final long POLL_MILLIS_MIN = 50;
  private static final long POLL_MILLIS_MAX = 3_000;
  private static final int PAGE_PRICES = 1_000;

  private final TradingClient trading;
  private final Consumer<String> progress;

  /** The lines of the previous poll, which are not printed again. */
  private Set<String> shown = Set.of();

  FinalRanking(TradingClient trading, Consumer<String> progress) {
    this.trading = trading;
    this.progress = progress;
  }

  /** Returns the first failure. A price that the closing has already is not sent again. */
  Optional<Reply> decide(String user, List<SetClosingPriceRequest> decisions) {
    CallResult<ClosingPage> closing = newestClosing(false);
    if (!closing.isDone() && !isAbsent(closing)) {
      return Optional.of(closing.reply());
    }
    ClosingPage page = closing.body().orElse(ClosingPage.getDefaultInstance());
    for (SetClosingPriceRequest decision : decisions) {
      Optional<Long> settledCents = settledCents(page, decision.getSymbol());
      if (!settledCents.equals(Optional.of(decision.getPriceCents()))) {
        Reply reply = trading.setClosingPrice(user, decision).join().reply();
        if (reply.getCode() != ResultCode.OK) {
          String instead =
              settledCents
                  .filter(cents -> reply.getCode() == ResultCode.RULE_FAILED)
                  .map(cents -> "; " + countsAt(decision.getSymbol(), cents))
                  .orElse("");
          return Optional.of(reply.toBuilder().setMessage(reply.getMessage() + instead).build());
        }
      }
      progress.accept(countsAt(decision.getSymbol(), decision.getPriceCents()));
    }
    return Optional.empty();
  }

  private static String countsAt(String symbol, long cents) {
    return symbol + " counts at " + Money.format(cents);
  }

  private static Optional<Long> settledCents(ClosingPage page, String symbol) {
    return page.getPricesList().stream()
        .filter(price -> page.getClosing().getFinal() && price.getSymbol().equals(symbol))
        .filter(price -> !price.getStatus().equals("waiting"))
        .map(ClosingPrice::getPriceCents)
        .findFirst();
  }

  /** Once the cluster has answered, an outage does not end the wait. */
  CallResult<RankingPage> await(long waitNanosMax) {
    long begunNanos = System.nanoTime();
    long pauseMillis = POLL_MILLIS_MIN;
    CallResult<RankingPage> result = trading.finalRanking().join();
    if (!isPending(result)) {
      return result;
    }
    while (isPending(result) || isOutage(result)) {
      if (isPending(result)) {
        describe().ifPresent(this::show);
      } else {
        show(List.of("still waiting, although the cluster does not answer"));
      }
      long leftNanos = waitNanosMax - (System.nanoTime() - begunNanos);
      if (leftNanos <= 0) {
        return new CallResult<>(
            result.reply().toBuilder()
                .setCode(ResultCode.UNAVAILABLE)
                .setMessage("there was no final ranking by the deadline")
                .build(),
            Optional.empty());
      }
      LockSupport.parkNanos(Math.min(leftNanos, TimeUnit.MILLISECONDS.toNanos(pauseMillis)));
      pauseMillis = Math.min(2 * pauseMillis, POLL_MILLIS_MAX);
      result = trading.finalRanking().join();
    }
    return result;
  }

  private static boolean isPending(CallResult<RankingPage> result) {
    return result.reply().getReason().equals("NOT_FINAL_YET");
  }

  private static boolean isOutage(CallResult<RankingPage> result) {
    return result.kind() == CommandResult.Kind.RETRY;
  }

  private static boolean isAbsent(CallResult<ClosingPage> result) {
    return result.reply().getReason().equals("NO_SUCH_CLOSING");
  }

  private void show(List<String> lines) {
    lines.stream().filter(line -> !shown.contains(line)).forEach(progress);
    shown = Set.copyOf(lines);
  }

  /** Empty if a read fails; the next read of the ranking meets the same cause if it lasts. */
  private Optional<List<String>> describe() {
    CallResult<Rules> rules = trading.rules().join();
    if (!rules.isDone()) {
      return Optional.empty();
    }
    CallResult<ClosingPage> closing = newestClosing(true);
    if (!closing.isDone() && !isAbsent(closing)) {
      return Optional.empty();
    }
    // Log time lags while the cluster is idle.
    long nowMillis = Math.max(rules.reply().getLogTimeMillis(), System.currentTimeMillis());
    return Optional.of(
        new ClosingText(rules.orElseThrow(), nowMillis)
            .progress(closing.body().orElse(ClosingPage.getDefaultInstance())));
  }

  /** With all pages of its prices. */
  private CallResult<ClosingPage> newestClosing(boolean onlyWaiting) {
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
