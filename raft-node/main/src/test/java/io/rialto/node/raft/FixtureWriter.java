package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.directory.Identity;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.model.RandomContestLog;
import io.rialto.node.model.SampleLog;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.StoreOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keeps what this version writes, for later versions to open; never touches what is kept already.
 * No test run includes it; the fixtures' README has the command.
 */
class FixtureWriter {
  static final Path FIXTURES = Path.of("../server/src/test/resources/fixtures");
  private static final int ENTRIES_EACH = 600;

  /** Between them they reach the rare states of the newest format. Each begins in an older one. */
  private static final List<Integer> CONTEST_SEEDS = List.of(4, 18, 37, 39);

  private static final List<Integer> STEPS_PER_ENTRY = List.of(1_000, 2, 5, 1_000, 1);
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int UNPROTECTED = 7;

  @TempDir Path work;

  @Test
  void writeFixture() throws Exception {
    String version = System.getProperty("rialto.fixture");
    assertThat(version).as("-Drialto.fixture").isEqualTo("format-" + Chassis.NEWEST_FORM);
    Path fixture = FIXTURES.resolve(version);
    assertThat(fixture).as("a fixture is never written again").doesNotExist();
    Files.createDirectories(fixture);
    List<SampleLog> logs = SampleLog.ofEveryRule(ENTRIES_EACH);
    for (SampleLog log : logs) {
      Script more =
          log.seed() == logs.get(0).seed() ? FixtureWriter::appendScripts : (state, entries) -> {};
      writeLog(fixture.resolve("log-" + log.seed()), log.entries(), SampleLog.LIMITS, more);
    }
    for (int seed : CONTEST_SEEDS) {
      MachineLimits limits = contestLimits(STEPS_PER_ENTRY.get(seed % STEPS_PER_ENTRY.size()));
      writeLog(
          fixture.resolve("contest-" + seed),
          RandomContestLog.of(seed, limits),
          limits,
          (state, entries) -> {});
    }
    writeLog(fixture.resolve("class"), List.of(), contestLimits(1), FixtureWriter::appendClass);
    writeLog(
        fixture.resolve("backlogs"),
        List.of(),
        contestLimits(1),
        (state, entries) -> scriptOn(state, entries).leaveBacklogs());
    for (int format : List.of(9, Chassis.NEWEST_FORM)) {
      writeLog(
          fixture.resolve("jars-from-" + format),
          jars(format),
          SampleLog.LIMITS,
          (state, entries) -> {});
    }
    writeDirectory(fixture);
  }

  /** Applies more entries, and adds them to the log. */
  @FunctionalInterface
  private interface Script {
    void append(MachineState state, List<Entry> entries) throws Exception;
  }

  /** A custom state machine's first jar, and its second in the newest format; each in two parts. */
  private static List<Entry> jars(int firstFormat) {
    List<Entry> entries = new ArrayList<>();
    for (Code jar :
        List.of(Edition.jar(Edition.First.class, 0), Edition.jar(Edition.Fixed.class, 0))) {
      MachineMark mark = Plugged.of(jar).mark();
      boolean isFirst = entries.isEmpty();
      ClusterLife life = isFirst ? new ClusterLife(1, ClusterLife.FIRST_SESSION_MIN, false) : null;
      int format = isFirst ? firstFormat : Chassis.NEWEST_FORM;
      int index = entries.size() + 1;
      entries.add(
          new Entry(
              index, 1, life, format, mark, jar.part(0, 100), "n1", index, List.of(), List.of()));
      entries.add(
          new Entry(
              index + 1,
              1,
              null,
              0,
              mark,
              jar.part(100, 1_000),
              "n1",
              index,
              List.of(),
              List.of()));
    }
    return entries;
  }

  private static MachineLimits contestLimits(int stepsPerEntry) {
    MachineLimits small = SampleLog.LIMITS;
    return new MachineLimits(
        small.sessionsMax(),
        small.sequenceWindow(),
        10_000,
        small.cachedAccountsMax(),
        small.packedAccountsBytesMax(),
        stepsPerEntry);
  }

  private void writeLog(Path base, List<Entry> log, MachineLimits limits, Script script)
      throws Exception {
    List<Entry> entries = new ArrayList<>(log);
    LiveDirectory live = new LiveDirectory(work.resolve(base.getFileName()));
    try (MachineState state =
        MachineState.open(
            live,
            null,
            StoreOptions.standard(),
            FixturesTest.machineOf(log, limits),
            failure -> {})) {
      entries.forEach(entry -> state.apply(entry, false));
      script.append(state, entries);
      LogFile.write(base.resolveSibling(base.getFileName() + ".entries.gz"), entries);
      try (StateView view = state.view()) {
        assertThat(Rows.formOf(view)).isEqualTo(Chassis.NEWEST_FORM);
        Expectation.of(view)
            .with(limits)
            .write(base.resolveSibling(base.getFileName() + ".properties"));
      }
    }
  }

  private static Format10Script scriptOn(MachineState state, List<Entry> entries) {
    return new Format10Script(
        entry -> {
          Entry next =
              new Entry(
                  entries.size() + 1,
                  1,
                  entry.life(),
                  entry.rowForm(),
                  null,
                  entry.server(),
                  entry.stampMillis(),
                  entry.facts(),
                  entry.operations());
          entries.add(next);
          return state.apply(next, false);
        });
  }

  private static void appendClass(MachineState state, List<Entry> entries) throws Exception {
    Format10Script script = scriptOn(state, entries);
    script.beforeSnapshot();
    script.afterSnapshot();
    try (StateView view = state.view()) {
      Format10Script.assertStored(view);
    }
    script.end();
  }

  private static void appendScripts(MachineState state, List<Entry> entries) throws Exception {
    FeatureScript.Log log =
        (stamp, facts, operations) -> {
          Entry last = entries.get(entries.size() - 1);
          Entry next =
              new Entry(last.index() + 1, last.term(), last.server(), stamp, facts, operations);
          entries.add(next);
          return state.apply(next, false);
        };
    FeatureScript script = new FeatureScript(log, Format7Script.prepare(log));
    Format7Script later = new Format7Script(log, script.beforeSnapshot().logTimeMillis());
    later.beforeSnapshot();
    script.afterSnapshot();
    later.afterSnapshot();
    try (StateView view = state.view()) {
      FeatureScript.assertStored(view);
      Format7Script.assertStored(view);
    }
  }

  /**
   * A node that has gone through a log and a snapshot, and last through commands that nothing
   * protects from being applied twice; killed when its live state was on disk as a whole, and so
   * ahead of the snapshot.
   */
  private void writeDirectory(Path fixture) throws Exception {
    Path directory = work.resolve("node");
    Path killed = work.resolve("killed");
    Identity.claim(directory, InProcessCluster.LONE_CLUSTER, InProcessCluster.LONE_ID, true);
    Expectation expected;
    try (InProcessCluster node = InProcessCluster.lone(directory)) {
      MoveScript.storeIn(directory, node);
      Format10Script script = new Format10Script(node::submit);
      fillUntilSnapshotHas(node, script.beforeSnapshot());
      EntryResult replayed = script.afterSnapshot();
      MoveScript.append(node, replayed.logTimeMillis());
      expected = trade(node, replayed.logTimeMillis());
      assertThat(node.only().monitor().status().snapshotIndex()).isLessThan(replayed.index());
      Archive.copy(directory.resolve("raft"), killed.resolve("raft"));
    }
    Archive.copy(directory.resolve("live"), killed.resolve("live"));
    for (String file : List.of("identity.properties", "addresses", "has-addresses")) {
      Files.copy(directory.resolve(file), killed.resolve(file));
    }
    expected.write(fixture.resolve("directory.properties"));
    Archive.pack(killed, fixture.resolve("directory.zip"));
  }

  private static void fillUntilSnapshotHas(InProcessCluster node, EntryResult entry) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              node.submit(entry.logTimeMillis());
              return node.only().monitor().status().snapshotIndex() >= entry.index();
            });
  }

  private static Expectation trade(InProcessCluster node, long now) throws Exception {
    EntryResult last = node.submit(now, new Operation.OpenSession());
    long session = last.results().get(0).reply().session();
    node.submit(now, FixturesTest.deposit(session, 1));
    for (int i = 0; i < UNPROTECTED; i++) {
      Command add = new Command(CommandKind.ADD, FixturesTest.USER, "", 100, "", 0);
      last = node.submit(now, new Operation.RequestCommand("", "", add));
    }
    assertThat(node.only().monitor().status().snapshotIndex())
        .isPositive()
        .isLessThan(last.index());
    try (StateView view = node.viewAt(last.index())) {
      Format10Script.assertStored(view);
      Expectation expected = Expectation.of(view);
      expected.figures().put("session", Long.toString(session));
      expected.figures().put("stampMillis", Long.toString(now));
      expected.figures().put("cashCents", Long.toString(FixturesTest.cash(node, last.index())));
      return expected;
    }
  }
}
