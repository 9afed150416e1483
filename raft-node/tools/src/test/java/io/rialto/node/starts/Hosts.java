package io.rialto.node.starts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.rialto.node.FreePorts;
import io.rialto.node.member.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/** The addresses of n1 to n4, on which one cluster after another runs. For one test at a time. */
final class Hosts {
  static final List<String> VOTERS = List.of("n1", "n2", "n3");

  /** The ways in which a command line names the cluster. */
  enum Options {
    CURRENT_MEMBERS,
    /** The node alone, as the Debian package sets up each host. */
    FIRST_MEMBERS,
    BOOTSTRAP,
    BOOTSTRAP_ALONE,
    JOIN
  }

  private final Map<String, Member> members = new TreeMap<>();
  private final Map<String, StartedNode> nodes = new TreeMap<>();

  Hosts() {
    for (String id : List.of("n1", "n2", "n3", "n4")) {
      members.put(id, new Member(id, freeAddress(), freeAddress()));
    }
  }

  private static Member.Address freeAddress() {
    return new Member.Address("127.0.0.1", FreePorts.next());
  }

  static ConditionFactory eventually() {
    return await()
        .atMost(Duration.ofMinutes(1))
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .ignoreExceptionsInstanceOf(StatusRuntimeException.class);
  }

  void start(String id, Path directory, Options options, String... more) {
    List<String> words = new ArrayList<>(List.of(more));
    words.addAll(List.of("--id=" + id, "--data=" + directory, "--disk-free-percent-min=0"));
    String current = listed(VOTERS.contains(id) ? VOTERS : members.keySet());
    words.addAll(
        switch (options) {
          case CURRENT_MEMBERS -> List.of(current);
          case FIRST_MEMBERS -> List.of(listed(List.of(id)));
          case BOOTSTRAP -> List.of(current, "--bootstrap");
          case BOOTSTRAP_ALONE -> List.of(listed(List.of(id)), "--bootstrap");
          case JOIN -> List.of("--join=" + endpoints(), "--address=" + address(id));
        });
    assertThat(nodes.put(id, new StartedNode(members.get(id), words))).isNull();
  }

  private String listed(Collection<String> ids) {
    return ids.stream()
        .map(id -> id + "=" + address(id))
        .collect(Collectors.joining(",", "--members=", ""));
  }

  private String address(String id) {
    return members.get(id).raft() + "/" + members.get(id).service();
  }

  String endpoints() {
    return VOTERS.stream()
        .map(id -> members.get(id).service().toString())
        .collect(Collectors.joining(","));
  }

  StartedNode node(String id) {
    return nodes.get(id);
  }

  void awaitSaying(String id, String pattern) {
    eventually().untilAsserted(() -> assertThat(node(id).says()).as(id).containsPattern(pattern));
  }

  void awaitServing(Collection<String> ids) {
    ids.forEach(id -> awaitSaying(id, "^serves$"));
  }

  NodeStatus leader() {
    return eventually()
        .until(
            () ->
                nodes.values().stream()
                    .map(StartedNode::status)
                    .filter(status -> status.getRole() == Role.LEADER)
                    .toList(),
            leaders -> leaders.size() == 1)
        .get(0);
  }

  void deposit(String id, long cents) {
    ExecuteRequest request =
        ExecuteRequest.newBuilder()
            .setRequestId(UUID.randomUUID().toString())
            .setCommand(
                Command.newBuilder()
                    .setKind(CommandKind.ADD)
                    .setUser("alice")
                    .setAmountCents(cents))
            .build();
    eventually().until(() -> node(id).trading().execute(request).getCode() == ResultCode.OK);
  }

  /** By a linearizable read. */
  long cashCents(String id) {
    SummaryRequest request = SummaryRequest.newBuilder().setUser("alice").build();
    return eventually()
        .until(() -> node(id).trading().summary(request), reply -> reply.getCode() == ResultCode.OK)
        .getSummary()
        .getCashCents();
  }

  void stop(Collection<String> ids) {
    ids.stream().map(id -> nodes.remove(id).stop()).toList().forEach(CompletableFuture::join);
  }

  void stopAll() {
    stop(List.copyOf(nodes.keySet()));
  }
}
