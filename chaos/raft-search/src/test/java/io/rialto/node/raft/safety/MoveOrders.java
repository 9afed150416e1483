package io.rialto.node.raft.safety;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import io.rialto.node.member.Member;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.MoveMemberRequest;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The {@link Operator}'s part in moves: the nodes' options, and the order to the leader, which it
 * repeats until it succeeds.
 */
final class MoveOrders {
  private static final long DEADLINE_SECONDS = 10;

  private final WholeCluster cluster;
  private final Trace trace;
  private final Set<WholeNode> moving = new LinkedHashSet<>();
  private final Set<WholeNode> unrecorded = new CopyOnWriteArraySet<>();

  /** What nodes get beside their usual options, until all moves are finished. */
  private final Map<WholeNode, String> options = new HashMap<>();

  private CompletableFuture<?> order = CompletableFuture.completedFuture(null);

  MoveOrders(WholeCluster cluster) {
    this.cluster = cluster;
    trace = cluster.testbed.trace;
  }

  /** Gives a node that is not running a new address, and {@code --move-to}. */
  void begin(WholeNode node) {
    if (cluster.voters().equals(List.of(node))) {
      vouchFor(node);
    }
    readdress(node);
    addOption(node, "--move-to=" + node.address);
  }

  /** Every stop here is a crash. The operator knows that the directory is no copy. */
  void vouchFor(WholeNode node) {
    node.damage(
        "the deletion of its mark",
        () -> DurableFiles.delete(DataFile.RUNNING.in(node.disk.directory())));
  }

  void readdress(WholeNode node) {
    moving.add(node);
    unrecorded.add(node);
    node.address = cluster.newAddress();
    cluster.testbed.invariants.moved(node.name, node.address.raft.toString(), node.id);
    trace.add(node + " is to move to " + node.address);
  }

  void addOption(WholeNode node, String option) {
    options.put(node, option);
  }

  List<String> optionsOf(WholeNode node) {
    return Stream.ofNullable(options.get(node)).toList();
  }

  Set<WholeNode> unfinished() {
    return Collections.unmodifiableSet(moving);
  }

  /** Whether a leader has confirmed every move. */
  boolean areRecorded() {
    return unrecorded.isEmpty();
  }

  void tend() {
    if (moving.isEmpty() || !order.isDone()) {
      return;
    }
    Optional<WholeNode> next = unrecorded.stream().filter(WholeNode::isOpen).findFirst();
    Optional<WholeNode> leader = cluster.leader();
    if (next.isPresent() && leader.isPresent()) {
      order = cluster.testbed.inBackground(() -> ask(leader.get(), next.get()));
    } else if (areRecorded() && moving.stream().allMatch(WholeNode::isReady)) {
      trace.add("the move of " + moving + " is finished");
      moving.clear();
      options.clear();
    }
  }

  private void ask(WholeNode leader, WholeNode node) {
    Member target = new Member(node.name, node.address.raft, node.address.service);
    ManagedChannel channel = Transport.plainText().to(leader.endpoint()).build();
    try {
      long index =
          ClusterGrpc.newBlockingStub(channel)
              .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
              .moveMember(MoveMemberRequest.newBuilder().setMember(target.toProto()).build())
              .getLogIndex();
      trace.add(leader + " confirms the move of " + target.id() + " at index " + index);
      unrecorded.remove(node);
    } catch (StatusRuntimeException refusal) {
      trace.add(leader + " does not move " + target.id() + ": " + refusal.getMessage());
    } finally {
      channel.shutdownNow();
    }
  }
}
