package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Addresses that a client was not given, but learns from nodes. */
class RoutesTest {

  private final ScriptedLog log = new ScriptedLog();
  private ScriptedNode given;
  private ScriptedNode other;
  private VirtualClients virtual;
  private ClientOptions options;

  @BeforeEach
  void start() throws IOException {
    given = new ScriptedNode(log);
    other = new ScriptedNode(log);
    virtual = new VirtualClients(given, other);
    virtual.hold();
    options = ClientOptions.of(List.of(given.endpoint()));
  }

  @AfterEach
  void stop() {
    given.close();
    other.close();
  }

  @Test
  void aLeaderThatAnswersGetsTheCommandsDirectly() {
    given.leaderHeader = other.endpoint();
    RialtoClient client = virtual.connect(options);
    client.add("alice", 1);
    int forwarded = given.received().size();
    client.add("alice", 2);
    assertThat(given.received()).hasSize(forwarded);
    assertThat(other.received()).isNotEmpty();
  }

  @Test
  void aReadReplicaGetsReadsOnlyWhileItIsReadyAndOfThisIncarnation() {
    given.status =
        NodeStatus.newBuilder()
            .setClusterLife(7)
            .addMembers(Member.newBuilder().setEndpoint(given.endpoint()))
            .addReadReplicas(Member.newBuilder().setEndpoint(other.endpoint()))
            .build();
    Wires wires = virtual.wires(options);
    new MemberWatch(wires, true).start();

    assertThat(readerAfter(wires, 8, true)).isEqualTo(given.endpoint());
    assertThat(readerAfter(wires, 7, true)).isEqualTo(other.endpoint());
    assertThat(wires.ring().preferred()).as("for commands").isEqualTo(given.endpoint());
    assertThat(readerAfter(wires, 7, false)).isEqualTo(given.endpoint());
  }

  private String readerAfter(Wires wires, long incarnation, boolean isReady) {
    other.status = NodeStatus.newBuilder().setClusterLife(incarnation).setReady(isReady).build();
    virtual.advance(Duration.ofMillis(2L * ClientLimits.MEMBERS_ASKED_MILLIS));
    return wires.ring().forRead();
  }

  @Test
  void aMemberTakesTurnsOnceItHasAnsweredForThisCluster() {
    given.status =
        NodeStatus.newBuilder()
            .setClusterLife(7)
            .addMembers(Member.newBuilder().setEndpoint("unreachable:1"))
            .addMembers(Member.newBuilder().setEndpoint(other.endpoint()))
            .build();
    other.status = NodeStatus.newBuilder().setClusterLife(8).build();
    Wires wires = virtual.wires(options);
    new MemberWatch(wires, false).start();

    virtual.advance(Duration.ofMillis(ClientLimits.MEMBERS_ASKED_MILLIS));
    assertThat(wires.ring().size()).isEqualTo(1);
    virtual.advance(Duration.ofSeconds(1));
    assertThat(wires.ring().hint(other.endpoint())).as("another cluster's").isFalse();

    other.status = given.status;
    virtual.advance(Duration.ofMillis(ClientLimits.MEMBERS_ASKED_MILLIS));
    assertThat(wires.ring().size()).isEqualTo(2);
    assertThat(wires.ring().after(1)).isEqualTo(other.endpoint());
  }

  @Test
  void aNodeOnAnotherClustersVolumeTeachesNoMembers() {
    other.status = NodeStatus.newBuilder().setClusterLife(8).build();
    given.status =
        other.status.toBuilder()
            .setWaits("its data is another cluster's")
            .addMembers(Member.newBuilder().setEndpoint(other.endpoint()))
            .build();
    Wires wires = virtual.wires(options);
    new MemberWatch(wires, false).start();

    virtual.advance(Duration.ofMillis(5 * ClientLimits.MEMBERS_ASKED_MILLIS));
    assertThat(wires.ring().size()).isEqualTo(1);
  }

  @Test
  void anotherClusterIsFollowedOnlyOnceItServesInPlaceOfTheKnownOne() {
    Duration severalLooks = Duration.ofMillis(5 * ClientLimits.MEMBERS_ASKED_MILLIS);
    given.status = NodeStatus.newBuilder().setClusterLife(7).setReady(true).build();
    other.status = NodeStatus.newBuilder().setClusterLife(8).build();
    Wires wires = virtual.wires(options);
    new MemberWatch(wires, false).start();
    virtual.advance(severalLooks);

    given.status =
        other.status.toBuilder()
            .addMembers(Member.newBuilder().setEndpoint(other.endpoint()))
            .build();
    virtual.advance(severalLooks);
    assertThat(wires.ring().size()).isEqualTo(1);

    given.status = given.status.toBuilder().setReady(true).build();
    virtual.advance(severalLooks);
    assertThat(wires.ring().size()).isEqualTo(2);
  }
}
