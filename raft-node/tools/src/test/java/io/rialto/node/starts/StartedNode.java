package io.rialto.node.starts;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.node.Node;
import io.rialto.node.NodeCluster;
import io.rialto.node.lifecycle.NodeHooks;
import io.rialto.node.lifecycle.StartException;
import io.rialto.node.member.Member;
import io.rialto.node.offline.TestDisk;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.ratis.RaftPort;
import io.rialto.node.repair.Restart;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.apache.ratis.util.ExitUtils;

/** A {@link Node} in this JVM that exits and restarts itself as its process would. */
final class StartedNode {
  private final List<String> options;
  private final ManagedChannel channel;
  private final CompletableFuture<Void> stop = new CompletableFuture<>();
  private final CompletableFuture<Void> ended;

  /** The exit code's name and the message; empty while it runs. */
  volatile String exit = "";

  volatile boolean hasRestarted;

  StartedNode(Member self, List<String> options) {
    ExitUtils.disableSystemExit();
    this.options = options;
    channel = Transport.plainText().to(self.service().toString()).build();
    ended = CompletableFuture.runAsync(() -> new Run(Optional.empty()).live(), StartedNode::fork);
  }

  private static void fork(Runnable task) {
    new Thread(task).start();
  }

  ClusterGrpc.ClusterBlockingStub cluster() {
    channel.resetConnectBackoff();
    return ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(20, SECONDS);
  }

  TradingGrpc.TradingBlockingStub trading() {
    return TradingGrpc.newBlockingStub(channel).withDeadlineAfter(20, SECONDS);
  }

  /** Without any field if the node does not answer. */
  NodeStatus status() {
    try {
      return cluster().status(StatusRequest.getDefaultInstance());
    } catch (StatusRuntimeException down) {
      return NodeStatus.getDefaultInstance();
    }
  }

  /** "serves", or else what an operator is told. */
  String says() {
    NodeStatus status = status();
    if (!exit.isEmpty()) {
      return "exits with " + exit;
    }
    return status.getReady() && status.getNotReadyReasonsCount() == 0
        ? "serves"
        : String.join("; ", status.getNotReadyReasonsList());
  }

  CompletableFuture<Void> stop() {
    channel.shutdownNow();
    stop.complete(null);
    return ended.orTimeout(120, SECONDS);
  }

  private final class Run implements FailStop, Restart {
    private final Optional<String> purpose;

    /** With the purpose of a restart, if the node asks for one. */
    private final CompletableFuture<Optional<String>> end = stop.thenApply(any -> Optional.empty());

    Run(Optional<String> purpose) {
      this.purpose = purpose;
    }

    void live() {
      var hooks = new NodeHooks(UnaryOperator.identity(), RaftPort.PLAIN, UnaryOperator.identity());
      try (Node node =
          Node.open(NodeCluster.config(options.stream(), TestDisk.TRADING, hooks), this, this)) {
        CompletableFuture<Void> closed = end.thenRunAsync(node::close, StartedNode::fork);
        node.start();
        closed.join();
      } catch (StartException e) {
        halt(e.code(), e.getMessage(), e);
      } catch (InterruptedException | RuntimeException e) {
        halt(ExitCode.UNEXPECTED, e.toString(), e);
      }
      if (end.join().isPresent()) {
        hasRestarted = true;
        new Run(end.join()).live();
      }
    }

    @Override
    public void halt(ExitCode code, String reason, Throwable cause) {
      if (end.complete(Optional.empty())) {
        exit = code + ": " + reason;
      }
    }

    @Override
    public Optional<String> purpose() {
      return purpose;
    }

    @Override
    public void now(String next) {
      end.complete(Optional.of(next));
    }
  }
}
