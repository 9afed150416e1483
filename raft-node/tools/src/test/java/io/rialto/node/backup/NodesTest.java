package io.rialto.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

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

  private static Server node(Role role, int timeouts) throws IOException {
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
                replies.onNext(
                    NodeStatus.newBuilder().setNodeId(role.name()).setRole(role).build());
                replies.onCompleted();
              }
            })
        .build()
        .start();
  }
}
