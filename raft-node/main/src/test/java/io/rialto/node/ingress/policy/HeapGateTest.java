package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.TestNode.buy;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.sdk.Commands;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.EndSessionRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeapGateTest {
  /** Two pending orders, one symbol's trigger or 30 replies fill their shares of this heap. */
  private final TestNode node = TestNode.withHeap(4_000);

  @BeforeEach
  void fund() {
    assertDone(node.execute(add("alice", 1_000_000_00)));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void pendingOrdersAreRefusedUntilOneEndsAndRetriesKeepTheirReplies() {
    Command buy = buy("alice", "ABC", 10_000_00);
    TestStream stream = node.openStream();
    stream.send(1, 0, buy);
    assertDone(stream.reply(1));
    assertDone(execute("first", buy));

    assertRefused(execute("second", buy), "pending orders");
    assertRefused(node.execute(Commands.sell("alice", "ABC", 1_000_00)), "pending orders");
    stream.send(2, 0, buy);
    assertRefused(stream.reply(2), "pending orders");
    stream.send(3, 0, add("bob", 1));
    assertDone(stream.reply(3));
    stream.send(2, 0, buy);
    assertRefused(stream.reply(2, 2), "pending orders");

    stream.send(1, 0, buy);
    assertThat(stream.reply(1, 2).getDuplicate()).isTrue();
    assertThat(execute("first", buy).getDuplicate()).isTrue();
    assertDone(node.execute(Commands.commitBuy("alice")));
    assertDone(execute("second", buy));
  }

  @Test
  void whatWouldRestIsRefusedUntilSomethingIsCancelled() {
    assertDone(node.execute(Commands.setBuyAmount("alice", "ABC", 100)));
    assertDone(node.execute(Commands.setBuyTrigger("alice", "ABC", 1)));
    assertDone(node.execute(Commands.setBuyAmount("alice", "DEF", 100)));

    assertRefused(node.execute(Commands.setBuyTrigger("alice", "DEF", 1)), "triggers");
    assertRefused(node.execute(Commands.buyLimit("alice", "DEF", 100, 1)), "triggers");
    assertRefused(node.execute(order("a", "limit", 1)), "open orders");
    assertDone(node.execute(order("b", "market", 0)));
    assertDone(node.execute(buy("alice", "ABC", 10_000_00)));

    assertDone(node.execute(Commands.cancelSetBuy("alice", "ABC")));
    Reply placed = node.execute(order("a", "limit", 1));
    assertDone(placed);
    assertRefused(node.execute(order("c", "limit", 1)), "open orders");
    assertDone(node.execute(order("a", "limit", 1)));
  }

  @Test
  void whileRepliesFillTheirShareSessionsGoOnWithShortWindows() {
    TestStream hoarder = node.openStream();
    hoarder.send(
        LongStream.rangeClosed(1, 100)
            .mapToObj(sequence -> hoarder.command(sequence, 0, add("alice", 1)))
            .toArray(SessionCommand[]::new));
    assertDone(hoarder.reply(100));

    hoarder.send(101, 0, add("alice", 1));
    assertRefused(hoarder.reply(101), "raise lowest_unanswered");
    hoarder.send(100, 0, add("alice", 1));
    assertThat(hoarder.reply(100, 2).getDuplicate()).isTrue();
    hoarder.send(
        hoarder.command(101, 0, add("alice", 1)).toBuilder().setLowestUnanswered(90).build());
    assertDone(hoarder.reply(101, 2));

    TestStream other = node.openStream();
    other.send(64, 0, add("bob", 1));
    assertDone(other.reply(64));
    other.send(65, 0, add("bob", 1));
    assertRefused(other.reply(65), "retained replies");

    node.calls().endSession(EndSessionRequest.newBuilder().setSession(hoarder.session).build());
    other.send(65, 0, add("bob", 1));
    assertDone(other.reply(65, 2));
  }

  private Reply execute(String requestId, Command command) {
    return node.calls()
        .execute(ExecuteRequest.newBuilder().setRequestId(requestId).setCommand(command).build());
  }

  private static Command order(String clientId, String type, long priceCents) {
    return Commands.call(
        "alice",
        PlaceOrderRequest.newBuilder()
            .setClientId(clientId)
            .setSymbol("ABC")
            .setSide("buy")
            .setShares(1)
            .setType(type)
            .setPriceCents(priceCents)
            .build());
  }

  private static void assertDone(Reply reply) {
    assertThat(reply.getCode()).as(reply.getMessage()).isEqualTo(ResultCode.OK);
  }

  private static void assertRefused(Reply reply, String words) {
    assertThat(reply.getCode()).isEqualTo(ResultCode.OVERLOADED);
    assertThat(reply.getMessage()).contains("no room", words);
  }
}
