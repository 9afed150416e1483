package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.ListOrdersRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderPage;
import io.rialto.proto.calls.PlaceOrderRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code orders}. */
@Command(
    name = "orders",
    mixinStandardHelpOptions = true,
    description = "Places, lists, shows and cancels orders, and exports all trades.",
    subcommands = {
      OrdersVerb.Place.class,
      OrdersVerb.ListOrders.class,
      OrdersVerb.Show.class,
      OrdersVerb.Cancel.class,
      OrdersVerb.Export.class
    })
final class OrdersVerb {

  private static int showOrder(CallVerb verb, CallResult<Order> result) {
    return verb.show(
        result, (object, order) -> object.set("order", ResourceJson.of(order)), CallText::order);
  }

  @Command(
      name = "place",
      description =
          "Places a market, limit or stop order. Exit code 0 does not mean that it has filled:"
              + " under next-price fills, as in a contest, even a market order is then still open.")
  static final class Place extends CallVerb.WithClientId {
    @Parameters(index = "0", paramLabel = "USER", description = "The account's user.")
    private String user;

    @Parameters(
        index = "1",
        paramLabel = "buy|sell",
        description = "Whether the order buys or sells.")
    private String side;

    @Parameters(index = "2", paramLabel = "SYMBOL", description = "The stock symbol.")
    private String symbol;

    @Parameters(index = "3", paramLabel = "SHARES", description = "The number of shares.")
    private long shares;

    @Option(
        names = "--limit",
        paramLabel = "PRICE",
        converter = Cents.class,
        description = "Fill at this price or better, such as 12.50 (default: a market order).")
    private long limitCents;

    @Option(
        names = "--stop",
        paramLabel = "PRICE",
        converter = Cents.class,
        description =
            "Make it a stop order, which fills once the price rises (buy) or falls (sell)"
                + " to PRICE.")
    private long stopCents;

    @Option(
        names = "--expires",
        paramLabel = "TIME",
        description =
            "The last moment at which the order can fill, such as 2030-01-31T16:00:00-05:00"
                + " (default: never).")
    private String expires;

    @Override
    int run(RialtoClient client) {
      require(limitCents == 0 || stopCents == 0, "--limit and --stop exclude each other");
      PlaceOrderRequest.Builder request =
          PlaceOrderRequest.newBuilder()
              .setClientId(clientId().orElseThrow())
              .setSide(side)
              .setSymbol(HumanInput.symbol(symbol))
              .setShares(shares)
              .setType("market");
      if (limitCents != 0) {
        request.setType("limit").setPriceCents(limitCents);
      } else if (stopCents != 0) {
        request.setType("stop").setPriceCents(stopCents);
      }
      if (expires != null) {
        request.setExpiresMillis(expiresMillis());
      }
      return showOrder(this, client.trading().placeOrder(user, request.build()).join());
    }

    /** Not a duration: a repeat under the same client id must have the same content. */
    private long expiresMillis() {
      String rule =
          "--expires must be a time after 1970 with its zone, such as 2030-01-31T21:00:00Z";
      return HumanInput.millis(expires)
          .orElseThrow(() -> new ParameterException(spec.commandLine(), rule));
    }
  }

  @Command(name = "list", description = "Lists an account's orders, newest first.")
  @ReadOnly
  static final class ListOrders extends CallVerb.Listing {
    @Option(
        names = "--status",
        paramLabel = "STATUS",
        description = "List only the orders that are open, filled, canceled, expired or rejected.")
    private String status;

    @Override
    int run(RialtoClient client) {
      ListOrdersRequest.Builder request =
          ListOrdersRequest.newBuilder()
              .setUser(user)
              .setStatus(filter("--status", status))
              .setClientId(filter("--client-id", wantedClientId))
              .setAfter(after)
              .setLimit(count);
      CallResult<OrderPage> result;
      // With a status filter, a page before the last can be empty.
      do {
        result = client.trading().orders(request.build()).join();
        request.setAfter(result.body().map(OrderPage::getNext).orElse(""));
      } while (!request.getAfter().isEmpty() && result.orElseThrow().getOrdersCount() == 0);
      return show(
          result,
          (object, page) -> object.setAll(ResourceJson.of(page)),
          page -> CallText.orders(page.getOrdersList(), page.getNext()));
    }
  }

  @Command(
      name = "export",
      description =
          "Prints all accounts' trades, splits, settlements and resets as CSV. Requires the"
              + " administrator role.")
  @ReadOnly
  static final class Export extends ExportVerb {
    @Override
    int run(RialtoClient client) {
      return export(client, new TradesCsv());
    }
  }

  @Command(name = "show", description = "Shows one order, with its status and its fill.")
  @ReadOnly
  static final class Show extends CallVerb {
    @Parameters(
        paramLabel = "ID",
        description = "The order's id, which orders place and orders list print.")
    private String id;

    @Override
    int run(RialtoClient client) {
      return showOrder(this, client.trading().order(id).join());
    }
  }

  @Command(
      name = "cancel",
      description =
          "Cancels an open order. If it has filled, the cancel is rejected and shows the fill."
              + " Under next-price fills, the cancel is pending until a later price arrives.")
  static final class Cancel extends CallVerb {
    @Parameters(
        paramLabel = "ID",
        description = "The order's id, which orders place and orders list print.")
    private String id;

    @Override
    int run(RialtoClient client) {
      CallResult<Order> found = client.trading().order(id).join();
      return showOrder(
          this,
          found.isDone()
              ? client.trading().cancelOrder(found.orElseThrow().getUser(), id).join()
              : found);
    }
  }
}
