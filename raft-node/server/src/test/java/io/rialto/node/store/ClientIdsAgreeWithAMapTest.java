package io.rialto.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Queries;
import io.rialto.node.machine.trading.Trading;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.GetOrderRequest;
import io.rialto.proto.calls.ListOrdersRequest;
import io.rialto.proto.calls.ListTransfersRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderPage;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.calls.TransferPage;
import io.rialto.proto.calls.TransferReply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A missed client id pays twice, and one that ends late swallows a payment. So a real store must
 * answer as a plain map does, across the upgrade to format 10 and all that can happen to a node.
 */
class ClientIdsAgreeWithAMapTest {
  private static final StoreOptions SMALL = new StoreOptions(8 << 20, 2 << 20, 2, 64);
  private static final long RETENTION_MILLIS = MachineLimits.RETENTION_MILLIS_MIN;
  private static final long OPEN = Long.MAX_VALUE;
  private static final int ENTRIES = 420;
  private static final int UPGRADE = 50;
  private static final int BACKUP = 200;
  private static final int RESTORE = 260;

  private record Key(String user, boolean isOrder, String clientId) {}

  private record Made(Message request, String id, long position, long endMillis) {}

  /** All that a backup must bring back. */
  private record Backup(
      Map<Key, Made> made, long index, long logMillis, long steadyMillis, long retentionMillis) {}

  private final long seed = Long.getLong("rialto.seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final Set<String> met = new TreeSet<>();
  private final Set<Key> everMade = new HashSet<>();
  private Map<Key, Made> made = new HashMap<>();
  private long index;
  private long logMillis = 1_000_000;
  private long steadyMillis;
  private long retentionMillis = RETENTION_MILLIS;
  private int ids;
  private Backup backup;
  private StateStore store;
  private Chassis machine;

  @TempDir private Path directory;

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void idsListsAndCursorsAreThoseOfTheMap() throws InvalidProtocolBufferException {
    open(directory.resolve("first"));
    apply(new ClusterLife(1, 1, false), 9, 0, List.of(retention(RETENTION_MILLIS)));
    for (int step = 1; step <= ENTRIES; step++) {
      long millis = random.nextInt(50) == 0 ? 86_400_000 : 1_000 * random.nextInt(6, 11);
      apply(
          step == RESTORE + 1 ? new ClusterLife(2, 1, true) : null,
          step < UPGRADE ? 9 : 10,
          millis,
          calls(step));
      checkLists();
      disturb(step);
    }
    assertThat(met).containsExactly("canceled", "new", "repeat", "reused", "taken again");

    List<Call> cancels = new ArrayList<>();
    made.forEach((key, each) -> addCancelIfOpen(key, each, cancels));
    apply(null, 10, 1, cancels);
    while (!made.isEmpty()) {
      apply(null, 10, 10_000, List.of());
    }
    List<Table> left = new ArrayList<>();
    for (Table table :
        List.of(
            Table.CLIENT_IDS,
            Table.RECEIPTS,
            Table.RECEIPT_ENDS,
            Table.ORDER_OWNERS,
            Table.RECEIPT_BLOCKS,
            Table.RECEIPT_INDEX)) {
      store.reader().scan(table, new byte[0], null, (key, row) -> !left.add(table));
    }
    assertThat(left).as("tables with rows, seed %d", seed).isEmpty();
  }

  private List<Call> calls(int step) {
    List<Call> calls = new ArrayList<>();
    if (step % 90 == 0) {
      calls.add(retention(step % 180 == 0 ? RETENTION_MILLIS : RETENTION_MILLIS * 3 / 2));
    }
    made.forEach(
        (key, each) -> {
          if (each.endMillis == OPEN && random.nextInt(40) == 0) {
            addCancelIfOpen(key, each, calls);
          }
        });
    for (int count = random.nextInt(80); count > 0; count--) {
      int kind = ids == 0 ? 2 : random.nextInt(6);
      // Any earlier id, a recent one that may be in this entry, or a new one.
      int id =
          kind == 0
              ? random.nextInt(ids)
              : kind == 1 ? Math.max(0, ids - 1 - random.nextInt(50)) : ids++;
      calls.add(
          call(
              id % 97 == 0 ? "quiet" : "u" + id % 2, request(id, random.nextInt(20) == 0 ? 2 : 1)));
    }
    return calls;
  }

  /** A market order finds no price, and ends at once. A limit order rests. */
  private static Message request(int id, int size) {
    String clientId = "id-" + id / 2;
    if (id / 4 % 3 > 0) {
      return MakeTransferRequest.newBuilder()
          .setClientId(clientId)
          .setType("deposit")
          .setAmountCents(100L * size)
          .build();
    }
    boolean rests = id % 7 == 0;
    return PlaceOrderRequest.newBuilder()
        .setClientId(clientId)
        .setSymbol("ABC")
        .setSide("buy")
        .setShares(size)
        .setType(rests ? "limit" : "market")
        .setPriceCents(rests ? 1 : 0)
        .build();
  }

  private static void addCancelIfOpen(Key key, Made order, List<Call> calls) {
    if (order.endMillis == OPEN) {
      calls.add(call(key.user, CancelOrderRequest.newBuilder().setId(order.id).build()));
    }
  }

  private void apply(ClusterLife life, int format, long millis, List<Call> calls)
      throws InvalidProtocolBufferException {
    logMillis += millis;
    steadyMillis += Math.min(millis, ChassisLimits.STEADY_STEP_MILLIS_MAX);
    made.values().removeIf(each -> each.endMillis < steadyMillis - retentionMillis);
    List<Operation> operations =
        calls.stream().<Operation>map(call -> new Operation.RequestCommand("", "", call)).toList();
    EntryResult result =
        machine.apply(
            new Entry(++index, 1, life, format, null, null, "n1", logMillis, List.of(), operations),
            false);
    store.write(result.changes());
    for (int at = 0; at < calls.size(); at++) {
      check(calls.get(at), (CallReply) result.results().get(at).reply().body(), at + 1);
    }
  }

  private void check(Call call, CallReply reply, int place) throws InvalidProtocolBufferException {
    if (call.type().endsWith("SetRulesRequest")) {
      retentionMillis = SetRulesRequest.parseFrom(call.body()).getClientIdRetentionMillis();
    } else if (call.type().endsWith("MakeTransferRequest")) {
      MakeTransferRequest request = MakeTransferRequest.parseFrom(call.body());
      Transfer transfer = TransferReply.parseFrom(reply.bytes()).getTransfer();
      check(
          new Key(call.user(), false, request.getClientId()),
          new Made(request, transfer.getId(), position(index, place), steadyMillis),
          reply);
    } else {
      Order order = OrderReply.parseFrom(reply.bytes()).getOrder();
      long endMillis = order.getStatus().equals("open") ? OPEN : steadyMillis;
      if (call.type().endsWith("CancelOrderRequest")) {
        met.add(order.getStatus());
        made.compute(
            new Key(call.user(), true, order.getClientId()),
            (key, was) -> new Made(was.request, was.id, was.position, endMillis));
      } else {
        PlaceOrderRequest request = PlaceOrderRequest.parseFrom(call.body());
        check(
            new Key(call.user(), true, request.getClientId()),
            new Made(request, order.getId(), position(index, place), endMillis),
            reply);
      }
    }
  }

  private void check(Key key, Made answered, CallReply reply) {
    Made first = made.putIfAbsent(key, answered);
    String expected =
        first == null ? "new" : first.request.equals(answered.request) ? "repeat" : "reused";
    String actual =
        reply.isRepeat() ? "repeat" : reply.reason().equals("CLIENT_ID_REUSED") ? "reused" : "new";
    assertThat(actual).as("%s in entry %d of seed %d", key, index, seed).isEqualTo(expected);
    if (reply.isRepeat()) {
      assertThat(answered.id).isEqualTo(first.id);
    }
    met.add(first == null && !everMade.add(key) ? "taken again" : expected);
  }

  /** The cursor may be an id of this list, another user's, an expired one, or one of no command. */
  private void checkLists() {
    List<Key> keys = List.copyOf(made.keySet());
    if (keys.isEmpty()) {
      return;
    }
    Key key = keys.get(random.nextInt(keys.size()));
    long before =
        switch (random.nextInt(4)) {
          case 0 -> Long.MAX_VALUE;
          case 1 -> made.get(key).position;
          default ->
              position(index + 2 - random.nextInt((int) Math.min(index, 100)), random.nextInt(60));
        };
    String after = before == Long.MAX_VALUE ? "" : "1-" + before / 10_000 + "-" + before % 10_000;
    int limit = random.nextBoolean() ? 3 : MachineLimits.PAGE_SIZE_MAX;
    List<String> expected =
        made.entrySet().stream()
            .filter(
                each -> each.getKey().user.equals(key.user) && each.getKey().isOrder == key.isOrder)
            .map(Map.Entry::getValue)
            .filter(each -> each.position < before)
            .sorted(Comparator.comparingLong(Made::position).reversed())
            .limit(limit)
            .map(Made::id)
            .toList();
    try (StoreView view = store.briefView()) {
      assertThat(page(new Queries(view), key, after, limit))
          .as("%s after %s, seed %d", key, after, seed)
          .isEqualTo(expected);
      if (key.isOrder) {
        GetOrderRequest get = GetOrderRequest.newBuilder().setId(made.get(key).id).build();
        assertThat(new Queries(view).ask(get, OrderReply.parser()).getOrder().getClientId())
            .isEqualTo(key.clientId);
      }
    }
  }

  private static List<String> page(Queries queries, Key key, String after, int limit) {
    if (key.isOrder) {
      Message list =
          ListOrdersRequest.newBuilder().setUser(key.user).setAfter(after).setLimit(limit).build();
      return queries.ask(list, OrderPage.parser()).getOrdersList().stream()
          .map(Order::getId)
          .toList();
    }
    Message list =
        ListTransfersRequest.newBuilder().setUser(key.user).setAfter(after).setLimit(limit).build();
    return queries.ask(list, TransferPage.parser()).getTransfersList().stream()
        .map(Transfer::getId)
        .toList();
  }

  private void disturb(int step) {
    if (step == BACKUP) {
      store.checkpoint(directory.resolve("backup"));
      backup = new Backup(Map.copyOf(made), index, logMillis, steadyMillis, retentionMillis);
    } else if (step == RESTORE) {
      open(directory.resolve("backup"));
      made = new HashMap<>(backup.made);
      index = backup.index;
      logMillis = backup.logMillis;
      steadyMillis = backup.steadyMillis;
      retentionMillis = backup.retentionMillis;
    } else if (random.nextInt(70) == 0) {
      store.flush();
      open(store.directory());
    } else if (random.nextInt(70) == 0) {
      store.checkpoint(directory.resolve("snapshot" + step));
      open(directory.resolve("snapshot" + step));
    }
  }

  private void open(Path database) {
    if (store != null) {
      store.close();
    }
    store = StateStore.open(database, SMALL);
    machine = Trading.chassis(store.reader(), MachineLimits.standard());
  }

  private static long position(long index, int place) {
    return index * 10_000 + place;
  }

  private static Call retention(long millis) {
    return call("admin", SetRulesRequest.newBuilder().setClientIdRetentionMillis(millis).build());
  }

  private static Call call(String user, Message request) {
    return new Call(user, 0, request.getDescriptorForType().getFullName(), request.toByteString());
  }
}
