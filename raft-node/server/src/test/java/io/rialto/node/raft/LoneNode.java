package io.rialto.node.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.rialto.node.FreePorts;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.Membership;
import io.rialto.node.raft.RaftSettings.UpkeepSettings;
import io.rialto.node.raft.apply.EntryEncoder;
import io.rialto.node.raft.membership.MemberChanges;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ExitUtils;

/** A cluster of one real node. */
final class LoneNode implements AutoCloseable {
  static final String CLUSTER = "lone";
  static final String ID = "n1";
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** Snapshots often, in short files, and keeps no log behind them. */
  private static final RaftSettings SETTINGS =
      new RaftSettings(
          Duration.ofMillis(300),
          Duration.ofMillis(600),
          0,
          2_048,
          UpkeepSettings.standard().withSnapshotEntries(40));

  private static final MachineLimits LIMITS = new MachineLimits(100, 24, 30, 2, 0, 1_000);

  /** What the node would have halted for. */
  final Collection<String> halts;

  private final RaftNode node;

  LoneNode(Path directory) throws IOException {
    this(directory, new ConcurrentLinkedQueue<>());
  }

  /** With halts that can be seen although the node does not start. */
  LoneNode(Path directory, Collection<String> halts) throws IOException {
    this(directory, halts, SETTINGS);
  }

  LoneNode(Path directory, Collection<String> halts, RaftSettings settings) throws IOException {
    this.halts = halts;
    ExitUtils.disableSystemExit();
    Member.Address raft = new Member.Address("127.0.0.1", FreePorts.next());
    node =
        new RaftNode(
            directory,
            new Membership(
                CLUSTER, ID, List.of(new Member(ID, raft, new Member.Address("127.0.0.1", 1)))),
            settings,
            StoreOptions.standard(),
            new HostedTrading(LIMITS),
            (code, reason, cause) -> halts.add(code + " " + reason + " " + cause),
            UnaryOperator.identity());
    node.start();
    await().atMost(PATIENCE).until(() -> node.machine().leadership().leading());
  }

  /** Puts operations into the log, as an entry of their own. */
  EntryResult submit(long stampMillis, Operation... operations) throws Exception {
    return submit(new Entry(0, 0, ID, stampMillis, List.of(), List.of(operations)));
  }

  /** Puts the entry's content into the log; index and term are the engine's. */
  EntryResult submit(Entry entry) throws Exception {
    long rowForm;
    try (StateView view = node.machine().view()) {
      rowForm = Math.max(Rows.formOf(view), entry.rowForm());
    }
    return submit(EntryEncoder.encode(entry, rowForm)).get(PATIENCE.toSeconds(), SECONDS);
  }

  CompletableFuture<EntryResult> submit(LogEntry entry) {
    return node.machine().submit(entry);
  }

  /** What the node holds, once it has applied the entry. */
  StateView viewAt(long index) throws Exception {
    node.machine().whenApplied(index).get(PATIENCE.toSeconds(), SECONDS);
    return node.machine().view();
  }

  RaftServer.Division division() throws IOException {
    return node.division();
  }

  MemberChanges members() {
    return node.members();
  }

  RaftStatus status() throws IOException {
    return node.monitor().status();
  }

  @Override
  public void close() throws IOException {
    node.close();
  }
}
