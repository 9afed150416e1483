package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.ListUsersRequest;
import io.rialto.proto.access.UserEntry;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.ListActionsRequest;
import io.rialto.proto.calls.SettleSymbolRequest;
import io.rialto.proto.calls.SplitSymbolRequest;
import io.rialto.proto.shape.Money;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A split, settlement or reset: begins the action, and repeats its call until it has ended. */
abstract class ActionVerb extends CallVerb.WithClientId {
  private static final long POLL_MILLIS_MIN = 50;
  private static final long POLL_MILLIS_MAX = 1_000;

  @Option(names = "--yes", description = "Do not ask for confirmation at a terminal.")
  private boolean yes;

  /** A script, which cannot be asked, goes on. */
  final boolean isConfirmed(String question) {
    return isConfirmed(question, !json && Terminal.isConversation(), System.in);
  }

  final boolean isConfirmed(String question, boolean isTerminal, InputStream answers) {
    boolean agrees =
        yes
            || !isTerminal
            || Terminal.agrees(
                question + " This cannot be undone.", spec.commandLine().getErr(), answers);
    if (!agrees) {
      complain("nothing was changed");
    }
    return agrees;
  }

  final int complete(Supplier<CompletableFuture<CallResult<Action>>> call) {
    long endNanos = System.nanoTime() + deadline().toNanos();
    CallResult<Action> first = call.get().join();
    if (isRunning(first) && !json) {
      complain("waiting for the action with client id " + clientId().orElseThrow());
    }
    CallResult<Action> latest = awaitEnd(first, call, endNanos);
    // The repeats are duplicates, and a refusal of one does not undo the action.
    Reply.Builder reply = first.reply().toBuilder();
    if (isRunning(latest)) {
      reply
          .setCode(ResultCode.UNKNOWN_OUTCOME)
          .setMessage("the action has begun and continues in the cluster, but was not seen to end");
    }
    return show(
        new CallResult<>(reply.build(), latest.body()),
        (object, action) -> object.set("action", GroupJson.of(action)),
        GroupText::action);
  }

  private static CallResult<Action> awaitEnd(
      CallResult<Action> first,
      Supplier<CompletableFuture<CallResult<Action>>> call,
      long endNanos) {
    CallResult<Action> latest = first;
    long pauseMillis = POLL_MILLIS_MIN;
    while (isRunning(latest) && endNanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
      pauseMillis = Math.min(2 * pauseMillis, POLL_MILLIS_MAX);
      CallResult<Action> repeat =
          call.get()
              .completeOnTimeout(latest, endNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
              .join();
      if (!repeat.isDone()) {
        break;
      }
      latest = repeat;
    }
    return latest;
  }

  private static boolean isRunning(CallResult<Action> result) {
    return result.isDone() && result.orElseThrow().getStatus().equals("running");
  }

  @Command(
      name = "split",
      description = {
        "Splits a symbol's shares in every account, and cancels its open orders. Waits until"
            + " that is completed. Requires the administrator role.",
        "It cannot be undone. Enter it after the last old price has arrived, and before"
            + " anybody trades at a new one. If you have resumed the stock by mistake, reset the"
            + " accounts that have bought it since, and add --move-was-no-split."
      })
  static final class Split extends ActionVerb {
    private static final Pattern RATIO = Pattern.compile("([0-9]{1,9}):([0-9]{1,9})");

    @Parameters(index = "0", paramLabel = "SYMBOL", description = "The stock symbol.")
    private String symbol;

    @Parameters(
        index = "1",
        paramLabel = "NEW:OLD",
        description =
            "The ratio: 10:1 turns one share into ten, and 1:20 turns twenty into one."
                + " Each number is 1 to 10000.")
    private String ratio;

    @Option(
        names = "--price",
        paramLabel = "PRICE",
        converter = Cents.class,
        description =
            "The price of a new share, at which fractions are paid (default: the latest price, if"
                + " a move has halted the symbol).")
    private long priceCents;

    @Option(
        names = "--move-was-no-split",
        description =
            "Split even if somebody has bought after a large move. Those shares are multiplied"
                + " too, so that move must not have been this split.")
    private boolean moveWasNoSplit;

    @Override
    int run(RialtoClient client) {
      Matcher shares = RATIO.matcher(ratio);
      require(shares.matches(), "the ratio must be NEW:OLD in whole shares, such as 10:1 or 3:2");
      SplitSymbolRequest request =
          SplitSymbolRequest.newBuilder()
              .setClientId(clientId().orElseThrow())
              .setSymbol(HumanInput.symbol(symbol))
              .setNewShares(Integer.parseInt(shares.group(1)))
              .setOldShares(Integer.parseInt(shares.group(2)))
              .setPriceCents(priceCents)
              .setMoveWasNoSplit(moveWasNoSplit)
              .build();
      if (!isConfirmed(
          "Give every holder of "
              + request.getSymbol()
              + " "
              + request.getNewShares()
              + " new shares for "
              + request.getOldShares()
              + " old?")) {
        return ExitCodes.USAGE;
      }
      return withCaller(
          client, caller -> complete(() -> client.trading().split(auditName(caller), request)));
    }
  }

  @Command(
      name = "settle",
      description = {
        "Turns all shares of a delisted symbol into cash, and cancels its open orders. Waits"
            + " until that is completed. Requires the administrator role.",
        "It cannot be undone, and the symbol stays halted until resume."
      })
  static final class Settle extends ActionVerb {
    @Parameters(index = "0", paramLabel = "SYMBOL", description = "The stock symbol.")
    private String symbol;

    @Parameters(
        index = "1",
        paramLabel = "PRICE",
        converter = CentsOrZero.class,
        description = "The cash paid for each share, such as 54.20; 0 if the shares are worthless.")
    private long priceCents;

    @Override
    int run(RialtoClient client) {
      SettleSymbolRequest request =
          SettleSymbolRequest.newBuilder()
              .setClientId(clientId().orElseThrow())
              .setSymbol(HumanInput.symbol(symbol))
              .setPriceCents(priceCents)
              .build();
      if (!isConfirmed(
          "Sell every share of " + request.getSymbol() + " at " + Money.format(priceCents) + "?")) {
        return ExitCodes.USAGE;
      }
      return withCaller(
          client, caller -> complete(() -> client.trading().settle(auditName(caller), request)));
    }
  }

  @Command(
      name = "reset",
      description = {
        "Removes an account's orders and holdings, and sets its cash to the starting cash. Waits"
            + " until that is completed. Requires the administrator role.",
        "It cannot be undone. The account's count of trades and its values over time"
            + " begin again."
      })
  static final class Reset extends ActionVerb {
    @Parameters(paramLabel = "USER", description = "The account's user.")
    private String user;

    @Override
    int run(RialtoClient client) {
      return withCaller(
          client,
          caller -> {
            String account = caller.getIsClosed() ? accountMeant(client) : user;
            if (!isConfirmed(
                "Remove the holdings and orders of " + account + ", and reset the cash?")) {
              return ExitCodes.USAGE;
            }
            return complete(() -> client.trading().resetAccount(account, clientId().orElseThrow()));
          });
    }

    /** A login ignores case, so this does too, unless an account has exactly the given name. */
    private String accountMeant(RialtoClient client) {
      if (client.trading().portfolio(user).join().reply().getCode() != ResultCode.UNKNOWN_USER) {
        return user;
      }
      try {
        return client
            .access()
            .list(AccessGrpc.getListUsersMethod(), ListUsersRequest.getDefaultInstance())
            .stream()
            .map(UserEntry::getUser)
            .filter(user::equalsIgnoreCase)
            .findFirst()
            .orElse(user);
      } catch (IOException unlisted) {
        warn("the name is taken as it is, since users cannot be listed: " + unlisted.getMessage());
        return user;
      }
    }
  }

  @Command(
      name = "actions",
      description =
          "Lists splits, settlements and resets, newest first. Requires the administrator role.")
  @ReadOnly
  static final class ListActions extends CallVerb.Paged {
    @Override
    int run(RialtoClient client) {
      ListActionsRequest request =
          ListActionsRequest.newBuilder().setAfter(after).setLimit(count).build();
      return show(
          client.trading().actions(request).join(),
          (object, page) -> object.setAll(GroupJson.of(page)),
          GroupText::actions);
    }
  }
}
