package io.rialto.node.raft.safety;

import com.google.common.primitives.Bytes;
import io.rialto.files.DurableFiles;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.process.ExitCode;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.raft.ratis.SegmentScan;
import io.rialto.node.raft.ratis.StoredReplica;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.function.CheckedRunnable;

/** Runs one node on a {@link Disk}, and can crash, lose power or lose data. */
abstract class Host {
  private static final int ENTRY_BYTES_MAX = 2048;

  final Testbed testbed;
  final Trace trace;
  final Disk disk;
  final String id;

  private volatile AtomicBoolean isAlive = new AtomicBoolean();

  enum Damage {
    FLIPPED_BIT,
    ZEROED_ENTRY,
    HALF_AN_ENTRY_MORE,
    MISSING_SEGMENT
  }

  Host(Testbed testbed, String id) {
    this.testbed = testbed;
    this.id = id;
    trace = testbed.trace;
    disk = new Disk(testbed.directory.resolve(id), state -> testbed.invariants.synced(id, state));
    testbed.hosts.add(this);
  }

  /** Whether the test has given it a cause, other than a failed disk operation. */
  abstract boolean mayHaltWith(ExitCode code, String reason);

  /** Closes a node that has been cut off from its disk and the network. Returns at once. */
  abstract void release();

  /**
   * A crashed node applies nothing more. Ratis would try to as it closes, and spin for ever if the
   * crash came during a snapshot install.
   */
  static void stopApplying(RaftServer.Division server) {
    try {
      Object state = field(server, "state").get(server);
      var updater = (MemoizedSupplier<?>) field(state, "stateMachineUpdater").get(state);
      if (updater.isInitialized()) {
        // A failure in flight overwrites the phase, but not the index at which it stops.
        field(updater.get(), "stopIndex").set(updater.get(), new AtomicReference<>(-1L));
        Field phase = field(updater.get(), "state");
        phase.set(updater.get(), field(phase.get(updater.get()), "STOP").get(null));
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Ratis has other fields", e);
    }
  }

  static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  boolean isUp() {
    return isAlive.get() && !disk.hasFailed();
  }

  DurableState durable() {
    return testbed.invariants.durable(id);
  }

  boolean hasHalted() {
    return !isAlive.get();
  }

  /** Returns a flag that is true until this run of the node ends. */
  AtomicBoolean beginRun() {
    DurableState found = durable();
    trace.add(id + " starts with " + found);
    if (!found.log().isEmpty() && found.log().lastKey() < found.snapshot().getIndex()) {
      trace.reach(RareState.START_WITH_LOG_BEHIND_SNAPSHOT);
    }
    isAlive = new AtomicBoolean(true);
    return isAlive;
  }

  Entry applies(Entry entry) {
    testbed.invariants.committed(TermIndex.valueOf(entry.term(), entry.index()));
    return entry;
  }

  void halt(AtomicBoolean run, ExitCode code, String reason) {
    synchronized (run) {
      if (run.get()) {
        trace.add(id + " halts with " + code + ": " + reason);
        trace.require(
            mayHaltWith(code, reason) || (disk.hasFailed() && !reason.contains("Raft rule")),
            () -> "6: " + id + " halts with " + code + ": " + reason);
        if (disk.hasFailed()) {
          trace.reach(RareState.HALT_AFTER_FAILED_WRITE);
        }
        run.set(false);
        disk.freezeAfter(0);
      }
    }
  }

  /** From here on the node writes nothing and answers nothing. */
  void stop() {
    AtomicBoolean run = isAlive;
    synchronized (run) {
      run.set(false);
    }
    disk.freezeAfter(0);
    disk.resume();
    release();
  }

  void kill() {
    trace.add(id + " is killed");
    stop();
    disk.kill();
  }

  /** Loses every unsynced change. */
  void cutPower() {
    cutPower(0, new Random(0));
  }

  void cutPower(double survival, Random random) {
    trace.add(id + " loses power");
    stop();
    disk.cutPower(survival, random);
  }

  /** One of the ways above. It draws one number, so the files' contents change no later choice. */
  void crash(Random random) {
    Random own = new Random(random.nextLong());
    switch (own.nextInt(4)) {
      case 0 -> kill();
      case 1 -> cutPower();
      default -> cutPower(0.6, own);
    }
  }

  /** Stalls the disk, fails one operation, or picks the step at which the node will crash. */
  void injectDiskFault(Random random) {
    String operations =
        Testbed.any(
            List.of("force log_", "force log_", "write log_", "truncate|delete", "move", "force"),
            random);
    int kind = random.nextInt(6);
    if (kind < 3) {
      trace.add(id + " will stall at " + operations);
      disk.stall(operations);
    } else if (kind == 3) {
      trace.add(id + " will fail at " + operations);
      disk.failOnce(operations);
    } else {
      int steps = random.nextInt(random.nextBoolean() ? 12 : 70);
      trace.add(id + " will crash after " + steps + " disk operations");
      disk.freezeAfter(steps);
    }
  }

  void wipe() {
    trace.reach(RareState.WIPED_DISK);
    damage("a wiped disk", disk::wipe);
    testbed.invariants.release(id);
  }

  /** Kills the node and damages its open segment, if it has one with an entry. */
  void damage(Damage damage) {
    damage(
        damage.toString(),
        () -> {
          for (LogSegment segment : LogSegment.in(group().resolve("current"))) {
            if (segment.open()) {
              damage(segment, damage);
            }
          }
        });
  }

  void damage(String name, CheckedRunnable<IOException> damage) {
    kill();
    trace.add(id + " suffers " + name);
    testbed.invariants.setBeingDamaged(id, true);
    JavaUtils.runAsUnchecked(damage);
    testbed.invariants.setBeingDamaged(id, false);
  }

  private static void damage(LogSegment segment, Damage damage) throws IOException {
    byte[] bytes = Bytes.concat(Files.readAllBytes(segment.file()), new byte[ENTRY_BYTES_MAX]);
    int[] last = new int[2];
    SegmentScan scan =
        SegmentScan.read(
            bytes,
            segment.start(),
            (entry, begin, end) -> {
              last[0] = begin;
              last[1] = end;
            });
    if (damage == Damage.MISSING_SEGMENT) {
      DurableFiles.delete(segment.file());
    } else if (last[1] > 0 && scan.fault() == null) {
      if (damage == Damage.FLIPPED_BIT) {
        bytes[(last[0] + last[1]) / 2] ^= 1;
      } else if (damage == Damage.HALF_AN_ENTRY_MORE) {
        int half = (last[1] - last[0]) / 2;
        System.arraycopy(bytes, last[0], bytes, last[1], half);
      } else {
        Arrays.fill(bytes, last[0], last[1], (byte) 0);
      }
      DurableFiles.write(segment.file(), out -> out.write(bytes));
    }
  }

  Path group() {
    return StoredReplica.group(disk.directory(), TestNode.CLUSTER);
  }
}
