package io.rialto.node.machine.trading;

import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.ActionReply;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.calls.TransferReply;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads one user's orders or transfers. Each is stored as its receipt: the answer to the call that
 * made it, with the order or transfer as it is now. Any thread.
 *
 * @param kind tells orders, transfers and actions apart in keys
 */
record ReceiptFolder(StateReader state, String user, int kind) {
  private static final int ORDERS = 1;
  private static final int TRANSFERS = 2;
  private static final int ACTIONS = 3;

  static ReceiptFolder ofOrders(StateReader state, String user) {
    return new ReceiptFolder(state, user, ORDERS);
  }

  static ReceiptFolder ofTransfers(StateReader state, String user) {
    return new ReceiptFolder(state, user, TRANSFERS);
  }

  /** Actions are the cluster's, under a name that no user can have. */
  static ReceiptFolder ofActions(StateReader state) {
    return new ReceiptFolder(state, "", ACTIONS);
  }

  /** Anybody's order with this id, as it is stored. */
  static Optional<Order> findOrder(StateReader state, String id) {
    return LogPosition.ofId(id)
        .flatMap(
            position ->
                Optional.ofNullable(state.get(Table.ORDER_OWNERS, ownerKey(position)))
                    .map(owner -> ofOrders(state, new RowDecoder(owner).textToEnd()).at(position)))
        .map(ReceiptFolder::orderIn)
        .filter(order -> order.getId().equals(id));
  }

  static Order orderIn(Answer receipt) {
    return Messages.parse(OrderReply.parser(), CallReply.in(receipt).bytes()).getOrder();
  }

  static Transfer transferIn(Answer receipt) {
    return Messages.parse(TransferReply.parser(), CallReply.in(receipt).bytes()).getTransfer();
  }

  static Action actionIn(Answer receipt) {
    return Messages.parse(ActionReply.parser(), CallReply.in(receipt).bytes()).getAction();
  }

  String clientIdIn(Answer receipt) {
    return switch (kind) {
      case ORDERS -> orderIn(receipt).getClientId();
      case TRANSFERS -> transferIn(receipt).getClientId();
      default -> actionIn(receipt).getClientId();
    };
  }

  /** What it holds, for messages. */
  String noun() {
    return switch (kind) {
      case ORDERS -> "order";
      case TRANSFERS -> "transfer";
      default -> "action";
    };
  }

  boolean holdsOrders() {
    return kind == ORDERS;
  }

  /** Whether the name has an account, or calls that were rejected for the lack of one. */
  boolean isOfKnownUser() {
    return AccountReader.exists(state, user) || ReceiptCounts.of(state, user).clientIds() > 0;
  }

  Optional<Answer> named(String clientId) {
    return Optional.ofNullable(state.get(Table.CLIENT_IDS, key(clientId)))
        .map(row -> at(LogPosition.decode(new RowDecoder(row))));
  }

  /** The transfer with this id, as it is stored. */
  Optional<Transfer> transfer(String id) {
    return LogPosition.ofId(id)
        .map(position -> state.get(Table.RECEIPTS, key(position)))
        .map(row -> transferIn(decode(row)))
        .filter(transfer -> transfer.getId().equals(id));
  }

  /** There must be one. */
  Answer at(LogPosition position) {
    byte[] row = state.get(Table.RECEIPTS, key(position));
    if (row == null) {
      throw new IllegalStateException(user + " has no receipt at " + position);
    }
    return decode(row);
  }

  /** Visits those that are older than an id, or all for "", until the visitor returns false. */
  void newestFirst(String afterId, Predicate<Answer> visitor) {
    scan(Table.RECEIPTS, afterId, row -> visitor.test(decode(row)));
  }

  /** The same for the triggers of open orders. */
  void openOrders(String afterId, Predicate<ArmedTrigger> visitor) {
    scan(Table.OPEN_ORDERS, afterId, row -> visitor.test(ArmedTrigger.unpack(new RowDecoder(row))));
  }

  private void scan(Table table, String afterId, Predicate<byte[]> visitor) {
    RowEncoder from =
        LogPosition.ofId(afterId)
            .map(after -> new RowEncoder().raw(key(after)).byte1(0))
            .orElse(prefix(kind));
    state.scan(table, from.toBytes(), prefix(kind + 1).toBytes(), (key, row) -> visitor.test(row));
  }

  byte[] key(String clientId) {
    return prefix(kind).rawText(clientId).toBytes();
  }

  byte[] key(LogPosition position) {
    return position.endKey(prefix(kind));
  }

  static byte[] ownerKey(LogPosition position) {
    return position.endKey(new RowEncoder());
  }

  private RowEncoder prefix(int ofKind) {
    return new RowEncoder().rawText(user).byte1(0).byte1(ofKind);
  }

  static byte[] encode(Answer receipt) {
    return CallReply.in(receipt)
        .encodeInto(new RowEncoder().number(receipt.outcome().number()).text(receipt.message()))
        .toBytes();
  }

  private static Answer decode(byte[] stored) {
    RowDecoder row = new RowDecoder(stored);
    return new Answer(Outcome.of((int) row.number()), row.text(), CallReply.decode(row));
  }
}
