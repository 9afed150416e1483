package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.directory.Identity;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.AuditBlocks;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.plugged.Board;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.Directories;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What this version and every one before it has written is opened, and means the same. */
@Tag("P3")
@Execution(ExecutionMode.CONCURRENT)
class FixturesTest {
  static final String USER = "fixture";

  @TempDir Path work;

  /** In the order of their storage formats. */
  static List<Path> versions() throws IOException {
    return list(FixtureWriter.FIXTURES).stream()
        .filter(Files::isDirectory)
        .sorted(Comparator.comparingInt(FixturesTest::rank))
        .toList();
  }

  /** Those named "v5" to "v10" come before "format-10". */
  private static int rank(Path version) {
    String name = version.getFileName().toString();
    return name.startsWith("v")
        ? Integer.parseInt(name.substring(1)) - 1
        : Integer.parseInt(name.substring("format-".length()));
  }

  static List<Path> logs() throws IOException {
    List<Path> logs = new ArrayList<>();
    for (Path version : versions()) {
      list(version).stream().filter(file -> file.toString().endsWith(".gz")).forEach(logs::add);
    }
    return logs;
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("logs")
  void theEntriesOfALogGiveTheSameHashRowsAndAuditLog(Path log) throws Exception {
    LiveDirectory live = new LiveDirectory(work);
    Expectation expected = expected(log);
    List<Entry> entries = LogFile.read(log);
    try (MachineState state =
        MachineState.open(
            live,
            null,
            StoreOptions.standard(),
            machineOf(entries, expected.limits()),
            failure -> {})) {
      entries.forEach(entry -> state.apply(entry, false));
      try (StateView view = state.view()) {
        assertThat(Expectation.of(view).figures()).containsAllEntriesOf(expected.comparable());
      }
    }
  }

  /** Trading, unless the log begins with a jar. */
  static HostedMachine machineOf(List<Entry> log, MachineLimits limits) {
    return log.isEmpty() || log.get(0).code() == null
        ? new HostedTrading(limits)
        : Board.plugged(1);
  }

  static Expectation expected(Path log) throws IOException {
    String name = log.getFileName().toString().replace(".entries.gz", ".properties");
    return Expectation.read(log.resolveSibling(name));
  }

  @ParameterizedTest
  @MethodSource("versions")
  void aNodeStartsFromItsDirectoryWithTheSameStateAndGoesOn(Path version) throws Exception {
    Archive.unpack(version.resolve("directory.zip"), work);
    assertGoesOn(Expectation.read(version.resolve("directory.properties")));
  }

  @ParameterizedTest
  @MethodSource("versions")
  void aNodeWithoutItsLiveStateComesBackFromItsSnapshotAndItsLog(Path version) throws Exception {
    Archive.unpack(version.resolve("directory.zip"), work);
    Directories.deleteFully(work.resolve("live"));
    assertGoesOn(Expectation.read(version.resolve("directory.properties")));
  }

  /** Nothing is lost, nothing is applied again, a retry finds its reply, and the next is taken. */
  private void assertGoesOn(Expectation expected) throws Exception {
    // The directory of format 10 has a retention period, and so none of the earlier scripts.
    boolean hasFormat10 = expected.format() >= 10;
    boolean hasScript = expected.format() >= 6 && !hasFormat10;
    boolean hasFormat7 = expected.format() >= 7 && !hasFormat10;
    boolean hasFormat8 = expected.format() >= 8 && !hasFormat10;
    boolean replays = Files.notExists(work.resolve("live"));
    Identity.claim(work, InProcessCluster.LONE_CLUSTER, InProcessCluster.LONE_ID, false);
    try (InProcessCluster node = InProcessCluster.lone(work)) {
      try (StateView view = node.viewAt(expected.number("index"))) {
        Map<String, String> found = Expectation.of(view).figures();
        Map<String, String> wanted = expected.comparable();
        wanted.keySet().retainAll(found.keySet());
        assertThat(found).containsAllEntriesOf(wanted);
        assertFindsAuditLogOf(USER, view);
        if (hasScript) {
          FeatureScript.assertStored(view);
        }
        if (hasFormat7) {
          Format7Script.assertStored(view);
        }
        if (hasFormat8) {
          Format8Script.assertStored(view);
        }
        if (hasFormat10) {
          Format10Script.assertStored(view);
          MoveScript.assertStored(work);
        }
      }
      long cash = expected.number("cashCents");
      long session = expected.number("session");
      long now = expected.number("stampMillis");
      EntryResult again = node.submit(now, deposit(session, 1));
      assertThat(again.results().get(0).duplicate()).isTrue();
      assertThat(cash(node, again.index())).isEqualTo(cash);

      EntryResult next = node.submit(now, deposit(session, 2));
      assertThat(cash(node, next.index())).isEqualTo(cash + 500);
      if (hasScript) {
        FeatureScript.assertRetriesAnswered(node, now);
      }
      if (hasFormat7) {
        Format7Script.assertRepeatsAnswered(node, now);
      }
      if (hasFormat8) {
        Format8Script.assertClosingEnds(node);
      }
      if (hasFormat10) {
        Format10Script.assertGoesOn(node, now);
      }
      if (hasFormat10 && replays) {
        MoveScript.assertReplayed(node);
      }
      assertThat(node.halts()).isEmpty();
    }
  }

  private static void assertFindsAuditLogOf(String user, StateView view) {
    long index = view.applied().index();
    List<AuditEvent> all = new ArrayList<>();
    AuditReader.everyone(view, 0, index, block -> all.addAll(AuditBlocks.decode(block)));
    List<AuditEvent> found = new ArrayList<>();
    AuditReader.ofUser(view, user, index, block -> found.addAll(AuditBlocks.decode(block)));
    assertThat(ofUser(user, found)).isNotEmpty().isEqualTo(ofUser(user, all));
  }

  private static List<AuditEvent> ofUser(String user, List<AuditEvent> events) {
    return events.stream().filter(event -> event.user().equals(user)).toList();
  }

  /** The fixture's user gets five dollars. */
  static Operation deposit(long session, long sequence) {
    Command add = new Command(CommandKind.ADD, USER, "", 500, "", 0);
    return new Operation.SessionCommand(session, sequence, 1, 0, "", add);
  }

  static long cash(InProcessCluster node, long index) throws Exception {
    try (StateView view = node.viewAt(index)) {
      return AccountReader.summary(view, USER).cashCents();
    }
  }
}
