package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.model.RandomContestLog;
import io.rialto.node.model.SampleLog;
import io.rialto.node.ops.Identity;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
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
  private static final Path FIXTURES = Path.of("src/test/resources/fixtures");
  private static final int ENTRIES_EACH = 600;
  private static final int ENTRIES_IN_DIRECTORY = 60;

  /** Between them they reach the rare states of a closing. Each has formats 7, 8 and 9. */
  private static final List<Integer> CONTEST_SEEDS = List.of(35, 43, 81, 91, 148, 187);

  private static final List<Integer> STEPS_PER_ENTRY = List.of(1_000, 2, 5, 1_000, 1);
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int UNPROTECTED = 7;

  @TempDir Path work;

  @Test
  void writeFixture() throws Exception {
    String version = System.getProperty("rialto.fixture");
    assertThat(version).as("-Drialto.fixture=vN").matches("v[0-9]+");
    Path fixture = FIXTURES.resolve(version);
    assertThat(fixture).as("a fixture is never written again").doesNotExist();
    Files.createDirectories(fixture);
    List<SampleLog> logs = SampleLog.ofEveryRule(ENTRIES_EACH);
    for (SampleLog log : logs) {
      boolean withScripts = log.seed() == logs.get(0).seed();
      writeLog(fixture.resolve("log-" + log.seed()), log.entries(), SampleLog.LIMITS, withScripts);
    }
    for (int seed : CONTEST_SEEDS) {
      MachineLimits limits = contestLimits(STEPS_PER_ENTRY.get(seed % STEPS_PER_ENTRY.size()));
      writeLog(
          fixture.resolve("contest-" + seed), RandomContestLog.of(seed, limits), limits, false);
    }
    writeDirectory(fixture, logs.get(0));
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

  private void writeLog(Path base, List<Entry> log, MachineLimits limits, boolean withScript)
      throws Exception {
    List<Entry> entries = new ArrayList<>(log);
    LiveDirectory live = new LiveDirectory(work.resolve(base.getFileName()));
    try (MachineState state =
        MachineState.open(
            live, null, StoreOptions.standard(), new HostedTrading(limits), failure -> {})) {
      entries.forEach(entry -> state.apply(entry, false));
      if (withScript) {
        appendScript(state, entries);
      }
      LogFile.write(base.resolveSibling(base.getFileName() + ".entries.gz"), entries);
      try (StateView view = state.view()) {
        assertThat(Rows.formOf(view)).isEqualTo(Chassis.NEWEST_FORM);
        Expectation.of(view)
            .with(limits)
            .write(base.resolveSibling(base.getFileName() + ".properties"));
      }
    }
  }

  private static void appendScript(MachineState state, List<Entry> entries) throws Exception {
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
  private void writeDirectory(Path fixture, SampleLog log) throws Exception {
    Path directory = work.resolve("node");
    Path killed = work.resolve("killed");
    Identity.claim(directory, InProcessCluster.LONE_CLUSTER, InProcessCluster.LONE_ID, true);
    Expectation expected;
    try (InProcessCluster node = InProcessCluster.lone(directory)) {
      List<Entry> entries = log.entries().subList(0, ENTRIES_IN_DIRECTORY);
      for (Entry entry : entries) {
        node.submit(entry);
      }
      FeatureScript.Log append = FeatureScript.Log.of(node);
      FeatureScript script = new FeatureScript(append, Format7Script.prepare(append));
      Format7Script later = new Format7Script(append, script.beforeSnapshot().logTimeMillis());
      Format8Script contest = new Format8Script(append, later.beforeSnapshot().logTimeMillis());
      fillUntilSnapshotHas(node, contest.beforeSnapshot());
      EntryResult replayed = script.afterSnapshot();
      later.afterSnapshot();
      contest.afterSnapshot();
      expected = trade(node, replayed.logTimeMillis());
      assertThat(node.only().monitor().status().snapshotIndex()).isLessThan(replayed.index());
      Archive.copy(directory.resolve("raft"), killed.resolve("raft"));
    }
    Archive.copy(directory.resolve("live"), killed.resolve("live"));
    Files.copy(directory.resolve("identity.properties"), killed.resolve("identity.properties"));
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
      FeatureScript.assertStored(view);
      Format7Script.assertStored(view);
      Format8Script.assertStored(view);
      Expectation expected = Expectation.of(view);
      expected.figures().put("session", Long.toString(session));
      expected.figures().put("stampMillis", Long.toString(now));
      expected.figures().put("cashCents", Long.toString(FixturesTest.cash(node, last.index())));
      return expected;
    }
  }
}
