package io.rialto.node.raft.safety;

import io.rialto.chaos.check.CheckOutcome;
import io.rialto.chaos.check.CheckText;
import io.rialto.chaos.check.HistoryCheck;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.history.HistoryRecord;
import io.rialto.chaos.history.HistoryWriter;
import io.rialto.chaos.history.RecordingClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.ReadPreference;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * SDK clients that deposit and make linearizable reads, and the history of what they saw. Each new
 * leader gets a new client, while earlier ones stay with the leader that they know.
 */
final class Clients implements AutoCloseable {
  private static final int CLIENTS_MAX = 3;
  private static final List<String> USERS = List.of("ada", "ben");
  private static final Duration DEADLINE = Duration.ofSeconds(10);

  /** For orders and statuses, which name their node. */
  final RialtoClient admin;

  private final WholeCluster cluster;
  private final Trace trace;
  private final Path file;
  private final HistoryWriter history;
  private final List<Client> clients = new ArrayList<>();
  private final List<CompletableFuture<?>> closings = new ArrayList<>();
  private final Set<Long> terms = new HashSet<>();
  private final AtomicLong acknowledgedIndex = new AtomicLong();
  private int connections;

  /** For each deposit with an unknown outcome, the call that settles it. */
  private final Queue<Function<RecordingClient, CompletableFuture<?>>> unknown =
      new ConcurrentLinkedQueue<>();

  private static final class Client {
    final RecordingClient sdk;
    CompletableFuture<?> deposit = CompletableFuture.completedFuture(null);
    CompletableFuture<?> read = deposit;

    Client(RecordingClient sdk) {
      this.sdk = sdk;
    }
  }

  Clients(WholeCluster cluster, long seed) throws IOException {
    this.cluster = cluster;
    trace = cluster.testbed.trace;
    file = cluster.testbed.directory.resolve("history.jsonl");
    history = HistoryWriter.create(file);
    history.write(
        new HistoryRecord.RunBegan(
            0,
            HistoryRecord.RunBegan.FORMAT_VERSION,
            System.currentTimeMillis(),
            seed,
            List.of(),
            true,
            1));
    admin = RialtoClient.connect(options(cluster.nodes.get(0)));
  }

  private static ClientOptions options(WholeNode node) {
    return ClientOptions.of(List.of(node.endpoint())).withDeadline(DEADLINE);
  }

  /** The highest log index at which a deposit was acknowledged. */
  long acknowledgedIndex() {
    return acknowledgedIndex.get();
  }

  /** Has one client begin a deposit or a read, unless it still waits for its previous one. */
  void work(Random random) {
    cluster
        .leaders()
        .forEach(
            (term, leader) -> {
              if (terms.add(term)) {
                connect(leader, Testbed.any(List.of(ReadPreference.values()), random));
              }
            });
    if (clients.isEmpty()) {
      return;
    }
    Client client = Testbed.any(clients, random);
    String user = Testbed.any(USERS, random);
    if (client.deposit.isDone() && random.nextBoolean()) {
      client.deposit = deposit(client.sdk, user, random.nextBoolean());
    } else if (client.read.isDone()) {
      client.read = client.sdk.summary(user, Consistency.STRICT);
    }
  }

  private CompletableFuture<?> deposit(RecordingClient client, String user, boolean hasSession) {
    Command add = Commands.add(user, 100).toBuilder().setNumber(history.nextNumber()).build();
    String requestId = "deposit-" + add.getNumber();
    return (hasSession ? client.submit(add) : client.request(requestId, add))
        .thenAccept(
            result -> {
              answered(result);
              if (result.kind() == CommandResult.Kind.UNKNOWN) {
                unknown.add(
                    later ->
                        hasSession
                            ? later.resolve(result.session(), result.sequence())
                            : later.request(requestId, add));
              }
            });
  }

  private void connect(WholeNode leader, ReadPreference reads) {
    if (clients.size() == CLIENTS_MAX) {
      dismiss(clients.remove(0));
    }
    clients.add(
        new Client(
            RecordingClient.of(
                RialtoClient.connect(options(leader), reads), history, "client" + ++connections)));
  }

  private void dismiss(Client client) {
    closings.add(cluster.testbed.inBackground(client.sdk::close));
    closings.add(client.deposit);
  }

  private void answered(CommandResult result) {
    if (result.kind() == CommandResult.Kind.DONE) {
      trace.add("a deposit is acknowledged at index " + result.reply().getLogIndex());
      acknowledgedIndex.accumulateAndGet(result.reply().getLogIndex(), Math::max);
      if (result.attempts() > 1) {
        trace.reach(RareState.RETRIED_DEPOSIT);
      }
    }
  }

  /** Empty if the node does not answer. */
  Optional<NodeStatus> status(WholeNode node, long hashAtIndex) {
    return admin
        .status(node.endpoint(), hashAtIndex)
        .handle((status, failure) -> Optional.ofNullable(status))
        .join();
  }

  /** Checks the history against the audit logs and state hashes of all members. */
  void check() throws IOException {
    long index = settle();
    for (WholeNode member : cluster.members()) {
      trace.await(member + " reports its hash at index " + index, () -> recordHash(member, index));
      String audit = "audit-" + member + ".xml";
      try (RialtoClient client =
              RialtoClient.connect(ClientOptions.of(List.of(member.endpoint())));
          OutputStream out = Files.newOutputStream(file.resolveSibling(audit))) {
        client.dumpLog("", index, out);
      }
      history.write(new HistoryRecord.AuditTaken(history.nanos(), member.name, audit, index));
    }
    require(Judgement.PASS);
  }

  /** Without an audit log, the checker can only compare the answers with each other. */
  void checkWithoutCluster() throws IOException {
    stopWork();
    require(Judgement.UNKNOWN);
  }

  /** Dismisses the clients and settles their deposits. Returns the log index of one more. */
  long settle() {
    stopWork();
    terms.clear();
    ClientOptions all =
        ClientOptions.of(cluster.voters().stream().map(WholeNode::endpoint).toList());
    try (RecordingClient last = RecordingClient.connect(all, history, "last" + ++connections)) {
      unknown.forEach(settle -> settle.apply(last).join());
      unknown.clear();
      CommandResult result = last.execute(Commands.add(USERS.get(0), 100));
      trace.require(
          result.kind() == CommandResult.Kind.DONE, () -> "the last deposit ends as " + result);
      trace.check();
      return result.reply().getLogIndex();
    }
  }

  private boolean recordHash(WholeNode member, long index) {
    if (member.raft().filter(raft -> raft.monitor().appliedIndex() >= index).isEmpty()) {
      return false;
    }
    Optional<NodeStatus> status = status(member, index);
    status.ifPresent(
        seen ->
            history.write(
                new HistoryRecord.NodeSeen(history.nanos(), member.name, seen, index, true)));
    return status.isPresent();
  }

  private void require(Judgement expected) throws IOException {
    history.write(new HistoryRecord.RunEnded(history.nanos(), ""));
    history.close();
    CheckOutcome outcome = HistoryCheck.check(file);
    trace.require(
        outcome.judgement() == expected, () -> "the clients' history:\n" + CheckText.text(outcome));
    trace.check();
  }

  private void stopWork() {
    clients.forEach(this::dismiss);
    clients.clear();
    closings.forEach(CompletableFuture::join);
  }

  @Override
  public void close() throws IOException {
    stopWork();
    admin.close();
    history.close();
  }
}
