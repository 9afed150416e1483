package io.rialto.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.StatusRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NodesTest {
  @Test
  void aLeaderWhoseFirstAnswerIsLateIsAskedAgain() throws IOException {
    List<Server> servers = List.of(node(Role.LEADER, 1), node(Role.FOLLOWER, 0));
    List<String> endpoints = servers.stream().map(node -> "127.0.0.1:" + node.getPort()).toList();
    try (Nodes nodes = new Nodes(ClientOptions.of(endpoints))) {
      assertThat(nodes.members()).anyMatch(node -> node.status().getRole() == Role.LEADER);
    } finally {
      servers.forEach(Server::shutdownNow);
    }
  }

  @Test
  void aStrangerIsSkippedAtAMembersAddressAndRefusedElsewhere() throws IOException {
    NodeStatus.Builder leader = NodeStatus.newBuilder().setRole(Role.LEADER).setReady(true);
    Server stranger = node(leader.setNodeId("n1").setClusterLife(8).build(), 0);
    Server apart = node(leader.setNodeId("n2").setClusterLife(7).build(), 0);
    leader.addMembersBuilder().setNodeId("n1").setEndpoint(at(stranger));
    Server own = node(leader.build(), 0);
    try (Nodes clear = new Nodes(ClientOptions.of(List.of(at(stranger), at(own))));
        Nodes mixed = new Nodes(ClientOptions.of(List.of(at(stranger), at(apart))))) {
      assertThat(clear.members()).map(Sources.Node::endpoint).containsExactly(at(own));
      assertThatThrownBy(mixed::members).hasMessageContaining("different clusters");
    } finally {
      List.of(stranger, apart, own).forEach(Server::shutdownNow);
    }
  }

  private static String at(Server node) {
    return "127.0.0.1:" + node.getPort();
  }

  private static Server node(Role role, int timeouts) throws IOException {
    return node(NodeStatus.newBuilder().setNodeId(role.name()).setRole(role).build(), timeouts);
  }

  private static Server node(NodeStatus status, int timeouts) throws IOException {
    AtomicInteger calls = new AtomicInteger();
    return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
        .addService(
            new ClusterGrpc.ClusterImplBase() {
              @Override
              public void status(StatusRequest request, StreamObserver<NodeStatus> replies) {
                if (calls.incrementAndGet() <= timeouts) {
                  replies.onError(Status.DEADLINE_EXCEEDED.asException());
                  return;
                }
                replies.onNext(status);
                replies.onCompleted();
              }
            })
        .build()
        .start();
  }
}
