package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.trading.Reply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For how long an attempt stays at a node that answers its probes but not the call. */
class LeaderStabilityTest {
  private final HoldingNode node = new HoldingNode("n1:1");
  private final HoldingNode other = new HoldingNode("n2:1");
  private final VirtualClients clock = new VirtualClients(node, other);
  private RialtoClient client;

  @BeforeEach
  void connect() {
    clock.hold();
    leaderSince(Duration.ofHours(-1));
    client = clock.connect(ClientOptions.of(List.of("n1:1", "n2:1")).withToken("key"));
  }

  private void leaderSince(Duration time) {
    node.leaderStableMillis = () -> clock.elapsed().minus(time).toMillis();
  }

  private List<CompletableFuture<CommandResult>> send(int count) {
    return IntStream.range(0, count)
        .mapToObj(id -> client.request("id-" + id, Commands.add("alice", 1)))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void callsStayWhileTheLeaderIsTheSame(int count) {
    var calls = send(count);

    clock.advance(Duration.ofSeconds(25));
    node.answerAll(Reply.getDefaultInstance());

    assertThat(other.commands).isEmpty();
    assertThat(calls).allMatch(call -> call.isDone() && call.join().attempts() == 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void callsLeaveAfterFiveSecondsIfTheNodeHasANewerLeader(int count) {
    send(count);
    clock.advance(Duration.ofSeconds(1));
    leaderSince(clock.elapsed());

    clock.advance(Duration.ofMillis(4_200));

    assertThat(other.commands).hasSize(count);
  }

  @Test
  void aCallThatHasWaitedLongLeavesWithinTwoSecondsOfAnElection() {
    send(1);
    clock.advance(Duration.ofMillis(12_100));
    leaderSince(clock.elapsed());

    clock.advance(Duration.ofMillis(2_100));

    assertThat(other.commands).hasSize(1);
  }

  @Test
  void aCallLeavesANodeThatDoesNotReportItsLeaderAfterFiveSeconds() {
    node.leaderStableMillis = () -> 0;
    send(1);

    clock.advance(Duration.ofMillis(4_900));
    assertThat(other.commands).isEmpty();
    clock.advance(Duration.ofMillis(200));
    assertThat(other.commands).hasSize(1);
  }

  @Test
  void aCallThatIsLostOnItsWayIsRepeatedAfterThirtySeconds() {
    send(1);

    clock.advance(Duration.ofMillis(30_100));

    assertThat(other.commands).hasSize(1);
  }
}
