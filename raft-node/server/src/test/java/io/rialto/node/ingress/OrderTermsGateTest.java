package io.rialto.node.ingress;

import static io.rialto.node.ingress.TestNode.add;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.sdk.Commands;
import io.rialto.node.ops.NodeClock;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** No node lets a command's terms near a log before storage format 6. */
class OrderTermsGateTest {
  private static final Command IN_SHARES = Commands.buyShares("alice", "ABC", 2);

  private final Map<String, String> endpoints = new ConcurrentHashMap<>();

  private TestNode released(String id) {
    return new TestNode(id, endpoints, NodeClock.SYSTEM, TestNode.formatFiveLog());
  }

  @Test
  void aLeaderRefusesThemUntilTheUpgrade() {
    try (TestNode node = released("n1")) {
      node.execute(add("alice", 100_000_00));

      assertRefused(node.execute(IN_SHARES));
      node.upgrade().join();

      Reply held = node.execute(IN_SHARES);
      assertThat(held.getShares()).isEqualTo(2);
      assertThat(node.execute(Commands.commitBuy("alice", held.getOrder())).getOrder())
          .isEqualTo(held.getOrder())
          .isPositive();
    }
  }

  @Test
  void aFollowerDoesNotForwardThem() {
    try (TestNode leader = new TestNode("n1", endpoints);
        TestNode follower = released("n2")) {
      follower.machine.elect("n1", false);
      leader.execute(add("alice", 100_000_00));

      assertRefused(follower.execute(IN_SHARES));
      TestStream stream = follower.openStream();
      stream.send(1, 0, IN_SHARES);

      assertThat(stream.ended().getDescription()).contains("storage format 6");
      assertThat(leader.proxy.requests()).isEmpty();
    }
  }

  private static void assertRefused(Reply reply) {
    assertThat(reply.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(reply.getMessage()).contains("cluster upgrade");
  }
}
