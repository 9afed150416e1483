package io.rialto.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Ints;
import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Trading;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.SetRulesRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store's filter and cached rows change no result: a missed client id would pay twice. */
class ClientIdLookupsTest {
  private static final StoreOptions SMALL = new StoreOptions(8 << 20, 2 << 20, 2, 64);
  private static final int ENTRIES = 160;
  private static final int TRANSFERS_AN_ENTRY = 250;

  /** Ids expire after 80 entries, when the first filter has long been full. */
  private static final long MILLIS_AN_ENTRY = MachineLimits.RETENTION_MILLIS_MIN / 80;

  private final long seed = Long.getLong("rialto.seed", System.nanoTime());
  private final Random random = new Random(seed);
  private int ids;
  private StateStore store;
  private Chassis onStore;

  @TempDir private Path directory;

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void repeatsAreFoundAsByPlainLookupsThroughExpiryRestartsAndSnapshots() {
    InMemoryState plain = new InMemoryState();
    Chassis inMemory = Trading.chassis(plain, MachineLimits.standard());
    open(directory.resolve("first"));
    int repeats = 0;
    for (int index = 1; index <= ENTRIES; index++) {
      Entry entry = entry(index);
      EntryResult expected = inMemory.apply(entry, false);
      plain.write(expected.changes());
      EntryResult result = onStore.apply(entry, false);
      store.write(result.changes());
      assertThat(result.hash()).as("entry %d of seed %d", index, seed).isEqualTo(expected.hash());
      for (Result each : result.results()) {
        repeats += ((CallReply) each.reply().body()).isRepeat() ? 1 : 0;
      }
      disturb(index);
    }
    assertThat(repeats).isGreaterThan(ENTRIES * TRANSFERS_AN_ENTRY / 10);
    assertThat(ENTRIES * TRANSFERS_AN_ENTRY - repeats)
        .as("expired ids count again")
        .isGreaterThan(ids);
  }

  @Test
  void anIdBehindMoreTombstonesThanAScanMayPassIsFound() {
    open(directory);
    int expired = RowReader.PART_TOMBSTONE_RUN_MAX + 1_000;
    byte[] kept = Ints.toByteArray(expired);
    store.write(writer -> writer.write(Table.CLIENT_IDS, kept, kept));
    store.write(
        writer -> {
          for (int id = 0; id < expired; id++) {
            writer.write(Table.CLIENT_IDS, Ints.toByteArray(id), null);
          }
        });
    for (int id = 1; id < 1_000; id++) {
      assertThat(store.reader().get(Table.CLIENT_IDS, Ints.toByteArray(expired + id))).isNull();
    }
    assertThat(store.reader().get(Table.CLIENT_IDS, kept)).isEqualTo(kept);
  }

  private void disturb(int index) {
    if (index == ENTRIES / 2) {
      store.flush();
      open(store.directory());
    } else if (index == 3 * ENTRIES / 4) {
      store.checkpoint(directory.resolve("snapshot"));
      open(directory.resolve("snapshot"));
    } else if (random.nextInt(20) == 0) {
      store.flush();
    } else if (random.nextInt(10) == 0) {
      store.view().close();
    }
  }

  private void open(Path database) {
    if (store != null) {
      store.close();
    }
    store = StateStore.open(database, SMALL);
    onStore = Trading.chassis(store.reader(), MachineLimits.standard());
  }

  private Entry entry(int index) {
    List<Operation> operations = new ArrayList<>();
    if (index == 1) {
      operations.add(
          call(
              "admin",
              SetRulesRequest.newBuilder()
                  .setClientIdRetentionMillis(MachineLimits.RETENTION_MILLIS_MIN)
                  .build()));
    }
    for (int made = 0; made < TRANSFERS_AN_ENTRY; made++) {
      int kind = ids == 0 ? 2 : random.nextInt(8);
      // A repeat of any id, of a recent one that may be in this entry, or a new id.
      int id =
          kind == 0
              ? random.nextInt(ids)
              : kind == 1 ? Math.max(0, ids - 1 - random.nextInt(500)) : ids++;
      MakeTransferRequest deposit =
          MakeTransferRequest.newBuilder()
              .setClientId("id-" + id)
              .setType("deposit")
              .setAmountCents(1)
              .build();
      operations.add(call("u" + id % 50, deposit));
    }
    ClusterLife life = index == 1 ? new ClusterLife(1, 1, false) : null;
    return new Entry(
        index,
        1,
        life,
        Chassis.NEWEST_FORM,
        null,
        null,
        "n1",
        index * MILLIS_AN_ENTRY,
        List.of(),
        operations);
  }

  private static Operation call(String user, Message request) {
    String type = request.getDescriptorForType().getFullName();
    return new Operation.RequestCommand("", "", new Call(user, 0, type, request.toByteString()));
  }
}
