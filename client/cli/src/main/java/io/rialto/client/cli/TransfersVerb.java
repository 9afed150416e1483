package io.rialto.client.cli;

import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.ListTransfersRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code transfers}. */
@Command(
    name = "transfers",
    mixinStandardHelpOptions = true,
    description = "Makes and lists deposits and withdrawals.",
    subcommands = {
      TransfersVerb.Deposit.class,
      TransfersVerb.Withdraw.class,
      TransfersVerb.ListTransfers.class
    })
final class TransfersVerb {

  abstract static class Make extends CallVerb.WithClientId {
    private final String type;

    @Parameters(index = "0", paramLabel = "USER", description = "The account's user.")
    private String user;

    @Parameters(
        index = "1",
        paramLabel = "AMOUNT",
        converter = Cents.class,
        description = "The amount in dollars, such as 250.00.")
    private long amountCents;

    @Option(
        names = "--memo",
        paramLabel = "TEXT",
        description = "A note of at most 256 characters.")
    private String memo = "";

    Make(String type) {
      this.type = type;
    }

    @Override
    final int run(RialtoClient client) {
      MakeTransferRequest request =
          MakeTransferRequest.newBuilder()
              .setClientId(clientId().orElseThrow())
              .setType(type)
              .setAmountCents(amountCents)
              .setMemo(memo)
              .build();
      return show(
          client.trading().transfer(user, request).join(),
          (object, transfer) -> object.set("transfer", ResourceJson.of(transfer)),
          transfer -> CallText.transfers(List.of(transfer), ""));
    }
  }

  @Command(name = "deposit", description = "Deposits cash, and opens the account if there is none.")
  static final class Deposit extends Make {
    Deposit() {
      super("deposit");
    }
  }

  @Command(name = "withdraw", description = "Withdraws available cash.")
  static final class Withdraw extends Make {
    Withdraw() {
      super("withdrawal");
    }
  }

  @Command(name = "list", description = "Lists an account's transfers, newest first.")
  @ReadOnly
  static final class ListTransfers extends CallVerb.Listing {
    @Override
    int run(RialtoClient client) {
      ListTransfersRequest request =
          ListTransfersRequest.newBuilder()
              .setUser(user)
              .setClientId(filter("--client-id", wantedClientId))
              .setAfter(after)
              .setLimit(count)
              .build();
      return show(
          client.trading().transfers(request).join(),
          (object, page) -> object.setAll(ResourceJson.of(page)),
          page -> CallText.transfers(page.getTransfersList(), page.getNext()));
    }
  }
}
