package io.rialto.node.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.raft.StateView;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Expired events of many users leave RocksDB's files, and not only its view. */
class ExpiredRowsTest {
  private static final String SECRET = "only-in-the-audit-log";

  @TempDir Path directory;
  private long index;

  @Test
  void theEventsAndTheirIndexLeaveTheFiles() throws IOException {
    try (MachineState state =
        MachineState.open(
            new LiveDirectory(directory),
            null,
            StoreOptions.standard(),
            new HostedTrading(MachineLimits.standard()),
            failure -> {})) {
      ClusterLife life = new ClusterLife(7, ClusterLife.FIRST_SESSION_MIN, false);
      state.apply(new Entry(++index, 1, life, 10, null, "n1", 0, List.of(), List.of()), false);
      apply(state, List.of(new Operation.SetRetention(60_000)));
      for (int entry = 0; entry < 10; entry++) {
        List<Operation> dumps = new ArrayList<>();
        for (int user = 0; user < 1_000; user++) {
          Command dump = new Command(CommandKind.DUMPLOG, "user" + user, "", 0, SECRET, 0);
          dumps.add(new Operation.RequestCommand("", "", dump));
        }
        apply(state, dumps);
      }
      state.flush();
      assertThat(tableFiles()).anyMatch(file -> file.contains(SECRET));
      int bytesBefore = tableFiles().stream().mapToInt(String::length).sum();

      for (int tick = 0; tick < 16; tick++) {
        apply(state, List.of());
        state.deleteArchived(Long.MAX_VALUE);
      }

      assertThat(tableFiles()).noneMatch(file -> file.contains(SECRET));
      assertThat(tableFiles().stream().mapToInt(String::length).sum()).isLessThan(bytesBefore / 4);
      try (StateView view = state.view()) {
        assertThat(ArchiveState.in(view).deletedUpTo()).isEqualTo(12);
        for (Table table : List.of(Table.AUDIT, Table.AUDIT_INDEX, Table.ACCESS_LOG)) {
          List<byte[]> keys = new ArrayList<>();
          view.scan(table, new byte[0], null, (key, row) -> keys.add(key));
          assertThat(keys).as(table.name()).isEmpty();
        }
      }
    }
  }

  private void apply(MachineState state, List<Operation> operations) {
    index++;
    state.apply(new Entry(index, 1, "n1", 5_000 * index, List.of(), operations), false);
  }

  private List<String> tableFiles() throws IOException {
    List<String> contents = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".sst")).toList()) {
        contents.add(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }
}
