package io.rialto.node.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.rialto.node.ingress.TestNode;
import io.rialto.proto.trading.Command;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Between its admission and the log, nothing reads a command's bytes. */
class ParseOnceTest {

  /** An order whose bytes the test can overwrite after it was admitted. */
  private record Order(ByteString original, ByteBuffer shared, Waiting admitted) {
    static Order admit(String clientId, String symbol) {
      Command.Builder order = SteppedLeader.order("alice", clientId, symbol).toBuilder();
      byte[] shared = order.getCall().getBody().toByteArray();
      order.getCallBuilder().setBody(UnsafeByteOperations.unsafeWrap(shared));
      return new Order(
          ByteString.copyFrom(shared),
          ByteBuffer.wrap(shared),
          SteppedLeader.request(order.build()));
    }

    void garble() {
      for (int i = 0; i < shared.capacity(); i++) {
        shared.put(i, (byte) 0xFF);
      }
    }

    void restore() {
      shared.put(0, original.toByteArray());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ordersGetTheirQuotesAndTheirEntryWithoutASecondParse(boolean isNextPrice) {
    try (SteppedLeader leader = new SteppedLeader()) {
      if (isNextPrice) {
        leader.fillAtNextPrice();
      }
      leader.assertDone(leader.send(TestNode.add("alice", 100_00)));
      List<Order> orders = List.of(Order.admit("1", "ABC"), Order.admit("2", "XYZ"));

      orders.forEach(Order::garble);
      orders.forEach(order -> leader.send(order.admitted()));
      assertThat(leader.inFlight()).containsExactly("ABC", "XYZ");
      leader.arrive("ABC");
      leader.arrive("XYZ");
      assertThat(leader.submitEntry()).isTrue();

      // Replicas decode the entry for themselves.
      orders.forEach(Order::restore);
      leader.run();
      leader.assertDone(orders.stream().map(Order::admitted).toList());
    }
  }
}
