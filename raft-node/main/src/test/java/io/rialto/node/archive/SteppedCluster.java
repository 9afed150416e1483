package io.rialto.node.archive;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.archive.objects.StoreAddress;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.raft.LocalMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.apply.EntryEncoder;
import io.rialto.node.store.FragileDisk;
import io.rialto.proto.archive.ArchiveNote;
import io.rialto.proto.archive.ArchiveStatus;
import io.rialto.proto.archive.EarlierStore;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Three nodes' real archives and state machines on one log. The test's thread runs their background
 * work round by round, on a clock of its own. n1 leads.
 */
final class SteppedCluster implements AutoCloseable {
  static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final int ROUNDS_MAX = 40;

  /** The log time of every deposit. */
  final List<Long> deposits = new ArrayList<>();

  private final Map<String, LocalMachine> machines = new TreeMap<>();
  private final Map<String, Archive> archives = new TreeMap<>();
  private final Path work;
  private final int format = Chassis.NEWEST_FORM;
  private final Function<String, ObjectStore> stores;
  private long nanos;
  private long lastDepositIndex;
  private long logMillis;
  private long restoredLife;

  /** Thrown by a store, it ends the calling node's process. */
  static final class KilledError extends Error {
    private static final long serialVersionUID = 1L;
  }

  /**
   * @param stores by the URL in a policy
   */
  SteppedCluster(Path work, Function<String, ObjectStore> stores) {
    this.work = work;
    this.stores = stores;
    for (String node : NODES) {
      machines.put(node, new LocalMachine(node));
      machines.get(node).elect("n1", node.equals("n1"));
      restart(node);
    }
    begin(7);
  }

  private void begin(long life) {
    ClusterLife begun = new ClusterLife(life, ClusterLife.FIRST_SESSION_MIN, restoredLife != 0);
    submit(
        EntryEncoder.encode(
            new Entry(1, 1, begun, format, null, "n1", logMillis, List.of(), List.of()), format));
  }

  /** Goes on as another incarnation, as after a restore. */
  void restore() {
    restoredLife = 8;
    NODES.forEach(this::restart);
    begin(restoredLife);
  }

  /** The node keeps nothing but the replicated state, as after a rebuild. */
  void restart(String node) {
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return nanos;
          }
        };
    ArchiveStores opened = new ArchiveStores(store -> stores.apply(store.url()), ticker);
    Archive before =
        archives.put(
            node,
            new Archive(
                machines.get(node), peersOf(node), opened, work.resolve(node), restoredLife));
    if (before != null) {
      before.close();
    }
  }

  private ArchivePeers peersOf(String node) {
    return new ArchivePeers() {
      @Override
      public String nodeId() {
        return node;
      }

      @Override
      public SortedSet<String> voters() {
        return new TreeSet<>(NODES);
      }

      @Override
      public void report(ArchiveNote.Builder note) {
        if (note.hasConfirm()) {
          note.getConfirmBuilder().addAllVoters(NODES);
        }
        submit(
            entry().toBuilder()
                .addOperations(LoggedOperation.newBuilder().setArchiveNote(note.setNodeId(node)))
                .build());
      }
    };
  }

  private LogEntry entry(Operation... operations) {
    return EntryEncoder.encode(
        new Entry(1, 1, "n1", logMillis, List.of(), List.of(operations)), format);
  }

  private EntryResult submit(LogEntry entry) {
    return machines.values().stream().map(machine -> machine.follow(entry).join()).toList().get(0);
  }

  Outcome apply(Operation operation) {
    return submit(entry(operation)).results().get(0).reply().outcome();
  }

  void archiveTo(String url) {
    assertThat(archive("n1").tryStore(new StoreAddress(url, "", ""))).isEmpty();
    setPolicy(url, 1_000);
  }

  void setPolicy(String url, long afterMillis) {
    assertThat(apply(new Operation.SetArchive(new ArchiveState.Store(url, "", ""), afterMillis)))
        .isEqualTo(Outcome.OK);
  }

  /** Makes a deposit, and lets enough log time pass for it to be archived as a segment. */
  void deposit() {
    apply(
        new Operation.RequestCommand("", "", new Command(CommandKind.ADD, "alice", "", 1, "", 0)));
    deposits.add(logMillis);
    lastDepositIndex = machines.get("n1").lastLogIndex();
    passLogTime(5_000);
  }

  void passLogTime(long millis) {
    logMillis += millis;
    submit(entry());
  }

  void round(long millis) {
    nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    for (String node : NODES) {
      try {
        archive(node).looks().forEach(Runnable::run);
      } catch (KilledError | FragileDisk.KilledError killed) {
        restart(node);
      }
    }
  }

  /** Enough rounds for every retry and every regular check. */
  void settle() {
    for (int round = 0; round < 5; round++) {
      round(ArchiveScrubber.ARCHIVE_CHECK_MILLIS_MIN);
    }
  }

  void runUntil(BooleanSupplier isDone) {
    for (int round = 0; !isDone.getAsBoolean(); round++) {
      assertThat(round).as(() -> status().toString()).isLessThan(ROUNDS_MAX);
      round(3_000);
    }
  }

  /** Returns the deposit's segment, once no node has its rows. */
  Segment archiveADeposit() {
    deposit();
    runUntil(() -> copiesOfLastDeposit() == 0);
    return Segments.endingAt(view("n1"), status().getArchivedLogIndex());
  }

  long copiesOfLastDeposit() {
    byte[] key = Keys.audit(lastDepositIndex);
    return NODES.stream().filter(node -> view(node).get(Table.AUDIT, key) != null).count();
  }

  Archive archive(String node) {
    return archives.get(node);
  }

  /** A copy of the node's rows. */
  StateView view(String node) {
    return machines.get(node).view();
  }

  ArchiveStatus status() {
    return archive("n1").status(view("n1"));
  }

  boolean canRetire() {
    return status().getEarlierStoresList().stream().anyMatch(EarlierStore::getCanBeRetired);
  }

  boolean hasAlarm() {
    return archives.values().stream().anyMatch(Archive::hasAlarm);
  }

  /** The log times of the deposits that a follower dumps. */
  List<Long> dump(long fromIndex) {
    List<Long> times = new ArrayList<>();
    archive("n3")
        .history(view("n3"), () -> {})
        .blocks("alice", fromIndex, Integer.MAX_VALUE, block -> times.add(block.logTimeMillis()));
    return times;
  }

  /** The faults that the same follower's {@code archive verify} finds. */
  List<String> verify() throws IOException {
    List<String> faults = new ArrayList<>();
    archive("n3").verify(view("n3"), check -> faults.add(check.getFault()));
    faults.removeIf(String::isEmpty);
    return faults;
  }

  @Override
  public void close() {
    archives.values().forEach(Archive::close);
    machines.values().forEach(LocalMachine::close);
  }
}
