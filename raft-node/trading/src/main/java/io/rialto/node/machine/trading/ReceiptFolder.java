package io.rialto.node.machine.trading;

import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.ReceiptBlock.Link;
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
 * made it, with the order or transfer as it is now. It is in a row of its own, or in a {@link
 * ReceiptBlock}. Any thread.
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
        .map(position -> anyOrderAt(state, position))
        .map(ReceiptFolder::orderIn)
        .filter(order -> order.getId().equals(id));
  }

  private static Answer anyOrderAt(StateReader state, LogPosition position) {
    byte[] owner = state.get(Table.ORDER_OWNERS, ownerKey(position));
    if (owner != null) {
      return ofOrders(state, new RowDecoder(owner).textToEnd()).at(position);
    }
    Link link = ReceiptBlock.find(state, position);
    return link != null && link.kind() == ORDERS ? link.receipt() : null;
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
        .map(this::find)
        .map(ReceiptFolder::transferIn)
        .filter(transfer -> transfer.getId().equals(id));
  }

  /** There must be one. */
  Answer at(LogPosition position) {
    Answer receipt = find(position);
    if (receipt == null) {
      throw new IllegalStateException(user + " has no receipt at " + position);
    }
    return receipt;
  }

  private Answer find(LogPosition position) {
    byte[] row = state.get(Table.RECEIPTS, key(position));
    if (row != null) {
      return decode(new RowDecoder(row));
    }
    Link link = linkAt(position);
    return link == null ? null : link.receipt();
  }

  /** Null unless a block has a receipt of this folder there. */
  Link linkAt(LogPosition position) {
    Link link = position.equals(LogPosition.NONE) ? null : ReceiptBlock.find(state, position);
    return link != null && link.kind() == kind && link.user().equals(user) ? link : null;
  }

  /** Visits those that are older than an id, or all for "", until the visitor returns false. */
  void newestFirst(String afterId, Predicate<Answer> visitor) {
    Merge merge = new Merge(kind == ACTIONS ? null : firstLinkAfter(afterId), visitor);
    scan(
        Table.RECEIPTS,
        afterId,
        (key, row) ->
            merge.visitLinksAfter(LogPosition.atEndOf(key))
                && merge.visit(decode(new RowDecoder(row))));
    merge.visitLinksAfter(LogPosition.NONE);
  }

  /** The newest that is older than an id, which need not be one of this folder; or null. */
  private Link firstLinkAfter(String afterId) {
    LogPosition bound = LogPosition.ofId(afterId).orElse(null);
    Link link = bound == null ? null : linkAt(bound);
    if (link == null) {
      LogPosition[] start = {ReceiptCounts.of(state, user).headOf(this).newest()};
      if (bound != null && start[0].isAfter(bound)) {
        state.scan(
            Table.RECEIPT_INDEX,
            indexKey(bound),
            prefix(kind + 1).toBytes(),
            (key, row) -> {
              RowDecoder end = new RowDecoder(key, prefix(kind).length());
              start[0] = new LogPosition(end.fixed8(), end.fixed4());
              return false;
            });
      }
      link = linkAt(start[0]);
    }
    while (link != null && bound != null && !bound.isAfter(link.position())) {
      link = linkAt(link.older());
    }
    return link;
  }

  /** Visits the linked receipts in their places among those that have rows of their own. */
  private final class Merge {
    private final Predicate<Answer> visitor;
    private Link next;
    private boolean goesOn = true;

    Merge(Link first, Predicate<Answer> visitor) {
      this.next = first;
      this.visitor = visitor;
    }

    boolean visit(Answer receipt) {
      goesOn = visitor.test(receipt);
      return goesOn;
    }

    boolean visitLinksAfter(LogPosition bound) {
      while (goesOn && next != null && next.position().isAfter(bound) && visit(next.receipt())) {
        next = linkAt(next.older());
      }
      return goesOn;
    }
  }

  /** The same for the triggers of open orders. */
  void openOrders(String afterId, Predicate<ArmedTrigger> visitor) {
    scan(
        Table.OPEN_ORDERS,
        afterId,
        (key, row) -> visitor.test(ArmedTrigger.unpack(new RowDecoder(row))));
  }

  private void scan(Table table, String afterId, StateReader.RowVisitor visitor) {
    RowEncoder from =
        LogPosition.ofId(afterId)
            .map(after -> new RowEncoder().raw(key(after)).byte1(0))
            .orElse(prefix(kind));
    state.scan(table, from.toBytes(), prefix(kind + 1).toBytes(), visitor);
  }

  byte[] indexKey(LogPosition position) {
    return prefix(kind).fixed8(position.index()).fixed4(position.place()).toBytes();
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

  static RowEncoder encodeInto(RowEncoder row, Answer receipt) {
    return CallReply.in(receipt)
        .encodeInto(row.number(receipt.outcome().number()).text(receipt.message()));
  }

  static Answer decode(RowDecoder row) {
    return new Answer(Outcome.of((int) row.number()), row.text(), CallReply.decode(row));
  }
}
