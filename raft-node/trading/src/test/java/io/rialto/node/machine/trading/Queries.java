package io.rialto.node.machine.trading;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.QueryContext.Obstacle;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.calls.ListOrdersRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** Asks typed queries of rows, as an administrator of a cluster without an archive. */
public record Queries(StateReader state) implements QueryContext {
  @Override
  public boolean isLinearizable() {
    return true;
  }

  @Override
  public boolean mayRead(String user) {
    return true;
  }

  @Override
  public AuditSource audit(String user) {
    return new AuditSource() {
      @Override
      public long visibleFromMillis() {
        return 0;
      }

      @Override
      public long firstVisibleIndex() {
        return 0;
      }

      @Override
      public Optional<Obstacle> blocks(
          long fromIndex, LongConsumer progress, Predicate<AuditBlock> visitor) {
        AuditReader.everyone(state, fromIndex, Long.MAX_VALUE - 1, visitor);
        return Optional.empty();
      }
    };
  }

  CallReply ask(Message request) {
    return ask(CallRules.STANDARD.query(request.getDescriptorForType().getFullName()), request);
  }

  private <Q extends Message> CallReply ask(DeclaredCall<Q> query, Message request) {
    return CallReply.in(query.answer(query.parse(request.toByteString()), this));
  }

  public <T> T ask(Message request, Parser<T> parser) {
    CallReply reply = ask(request);
    // Without AssertJ, which is not on the class path of "rialto simulate".
    if (!reply.reason().isEmpty()) {
      throw new AssertionError("the query is rejected: " + reply.reason());
    }
    return Messages.parse(parser, reply.bytes());
  }

  /** All pages, which are small. */
  public List<Order> orders(String user, String status) {
    List<Order> all = new ArrayList<>();
    ListOrdersRequest.Builder request =
        ListOrdersRequest.newBuilder().setUser(user).setStatus(status).setLimit(7);
    do {
      OrderPage page = ask(request.build(), OrderPage.parser());
      all.addAll(page.getOrdersList());
      request.setAfter(page.getNext());
    } while (!request.getAfter().isEmpty());
    return all;
  }

  /** All pages, which are small. */
  public List<Event> events(String user, String after) {
    List<Event> all = new ArrayList<>();
    EventPage page = EventPage.newBuilder().setCursor(after).setMore(true).build();
    while (page.getMore()) {
      page =
          ask(
              ListEventsRequest.newBuilder()
                  .setUser(user)
                  .setAfter(page.getCursor())
                  .setLimit(2)
                  .build(),
              EventPage.parser());
      all.addAll(page.getEventsList());
    }
    return all;
  }
}
