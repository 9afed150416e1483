package io.rialto.bookstore;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.util.JsonFormat;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.OutsideRules;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/**
 * The shop over HTTP, for one customer. Its header Server-Timing says where the time went. Any
 * thread.
 */
@OutsideRules
record FrontEnd(RialtoClient client, Cache cache, String customer) implements HttpHandler {

  private record Page(int status, String text, long nodesNanos) {}

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    long began = System.nanoTime();
    Page page = page(exchange);
    exchange
        .getResponseHeaders()
        .add(
            "Content-Type",
            page.status() == 200 ? "application/json" : "text/plain; charset=utf-8");
    exchange
        .getResponseHeaders()
        .add(
            "Server-Timing",
            String.format(
                Locale.ROOT,
                "front-end;dur=%.3f, nodes;dur=%.3f",
                (System.nanoTime() - began) / 1e6,
                page.nodesNanos() / 1e6));
    byte[] text = (page.text() + "\n").getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(page.status(), text.length);
      exchange.getResponseBody().write(text);
    }
  }

  private Page page(HttpExchange exchange) throws IOException {
    String asked = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
    String last = asked.substring(asked.lastIndexOf('/') + 1);
    if (asked.matches("GET /search/[^/]+")) {
      return ask(SearchRequest.newBuilder().setTopic(last).build(), Books.parser());
    } else if (asked.matches("GET /lookup/\\d{1,9}")) {
      return ask(LookupRequest.newBuilder().setItem(Integer.parseInt(last)).build(), Book.parser());
    } else if (asked.matches("POST /buy/\\d{1,9}")) {
      return buy(Integer.parseInt(last), exchange.getRequestHeaders().getFirst("Idempotency-Key"));
    }
    return new Page(404, "there are GET /search/TOPIC, GET /lookup/ITEM and POST /buy/ITEM", 0);
  }

  private Page ask(Message query, Parser<? extends Message> parser) throws IOException {
    Optional<QueryReply> known = cache.get(query);
    long began = System.nanoTime();
    QueryReply reply = known.orElseGet(() -> client.query(query, Consistency.STRICT).join());
    long nodesNanos = known.isPresent() ? 0 : System.nanoTime() - began;
    cache.put(query, reply);
    return shown(
        reply.getCodeValue(), reply.getMessage(), parser.parseFrom(reply.getBody()), nodesNanos);
  }

  /** With a key it may be sent again, to any front end, and is still one order. */
  private Page buy(int item, String key) throws IOException {
    Command command = Commands.call(customer, BuyRequest.newBuilder().setItem(item).build());
    long began = System.nanoTime();
    Reply reply = client.request(key == null ? "" : key, command).join().reply();
    long nodesNanos = System.nanoTime() - began;
    Order order = Order.parseFrom(reply.getBody());
    cache.changed(order.getBook(), reply.getLogIndex());
    return shown(reply.getCodeValue(), reply.getMessage(), order, nodesNanos);
  }

  private static Page shown(int code, String why, Message reply, long nodesNanos)
      throws IOException {
    return switch (CommandResult.Kind.of(code)) {
      case DONE ->
          new Page(
              200, JsonFormat.printer().alwaysPrintFieldsWithNoPresence().print(reply), nodesNanos);
      case REJECTED -> new Page(422, why, nodesNanos);
      case RETRY -> new Page(503, why, nodesNanos);
      case UNKNOWN -> new Page(504, why, nodesNanos);
    };
  }
}
