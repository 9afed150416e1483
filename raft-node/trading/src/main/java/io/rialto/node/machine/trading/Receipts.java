package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.Moment;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Binds client ids to orders and transfers, and deletes both at the end of their retention. That is
 * measured in steady time, so a jump of the clock ends none early. Nothing is kept in memory for an
 * id.
 */
final class Receipts {
  private static final long NONE = Long.MAX_VALUE;

  private final Rows rows;
  private final Settings settings;
  private long incarnation;
  private long steadyMillis;

  /** No receipt has ended before this steady time. */
  private long oldestEndMillis;

  Receipts(Rows rows, Settings settings) {
    this.rows = rows;
    this.settings = settings;
  }

  /** Deletes the receipts whose retention is over, as many as one entry may. */
  void beginEntry(Moment moment, long currentIncarnation) {
    incarnation = currentIncarnation;
    steadyMillis = LogClock.in(rows).steadyMillis(moment.logTimeMillis());
    if (oldestEndMillis > 0 && !isDue()) {
      return;
    }
    // Not from the table's start: the store would step over all that earlier entries deleted.
    byte[] from = new RowEncoder().fixed8(oldestEndMillis).toBytes();
    List<Rows.Row> over = new ArrayList<>();
    oldestEndMillis = NONE;
    rows.scan(
        Table.RECEIPT_ENDS,
        from,
        null,
        (key, row) -> {
          long endMillis = new RowDecoder(key).fixed8();
          if (isOver(endMillis) && over.size() < MachineLimits.RECEIPTS_DELETED_MAX) {
            return over.add(new Rows.Row(Table.RECEIPT_ENDS, key.clone(), row.clone()));
          }
          oldestEndMillis = endMillis;
          return false;
        });
    over.forEach(this::delete);
  }

  boolean isDue() {
    return isOver(oldestEndMillis);
  }

  private boolean isOver(long endMillis) {
    return endMillis < steadyMillis - settings.rules().getClientIdRetentionMillis();
  }

  long incarnation() {
    return incarnation;
  }

  /**
   * The answer to a call whose client id is bound already, or cannot be.
   *
   * @param isSameCall says of a receipt whether this call has its content
   */
  static Optional<Answer> decided(
      ReceiptFolder folder, String clientId, Predicate<Answer> isSameCall) {
    Optional<Answer> first = folder.named(clientId);
    if (first.isPresent()) {
      return Optional.of(
          isSameCall.test(first.get())
              ? CallReply.repeated(first.get())
              : reused(folder, clientId));
    }
    return ReceiptCounts.of(folder.state(), folder.user()).clientIds()
            < MachineLimits.CLIENT_IDS_MAX
        ? Optional.empty()
        : Optional.of(
            CallReply.rejected(
                "TOO_MANY_CLIENT_IDS",
                "an account keeps at most "
                    + MachineLimits.CLIENT_IDS_MAX
                    + " orders and transfers"));
  }

  private static Answer reused(ReceiptFolder folder, String clientId) {
    return Answer.rejected(
        Outcome.SEQUENCE_REUSED,
        "client id " + clientId + " belongs to a different " + folder.noun(),
        new CallReply(ByteString.EMPTY, "CLIENT_ID_REUSED"));
  }

  /** Takes a client id that is free. {@link #keepOpen} or {@link #keepEnded} must follow. */
  void bind(ReceiptFolder folder, String clientId, LogPosition position) {
    rows.put(
        Table.CLIENT_IDS, folder.key(clientId), position.encodeInto(new RowEncoder()).toBytes());
    ReceiptCounts.add(rows, folder.user(), 1, 0);
    if (folder.holdsOrders()) {
      rows.put(
          Table.ORDER_OWNERS, ReceiptFolder.ownerKey(position), TradingKeys.account(folder.user()));
    }
  }

  void keepOpen(ReceiptFolder folder, LogPosition position, Answer receipt) {
    rows.put(Table.RECEIPTS, folder.key(position), ReceiptFolder.encode(receipt));
  }

  /** Stores a receipt in its final state, and begins its retention. */
  void keepEnded(ReceiptFolder folder, LogPosition position, Answer receipt) {
    keepOpen(folder, position, receipt);
    rows.put(
        Table.RECEIPT_ENDS,
        position.encodeInto(new RowEncoder().fixed8(steadyMillis)).toBytes(),
        new RowEncoder().text(folder.user()).byte1(folder.kind()).toBytes());
    oldestEndMillis = Math.min(oldestEndMillis, steadyMillis);
  }

  private void delete(Rows.Row end) {
    LogPosition position = LogPosition.decode(new RowDecoder(end.key(), Long.BYTES));
    RowDecoder row = new RowDecoder(end.value());
    ReceiptFolder folder = new ReceiptFolder(rows, row.text(), row.byte1());
    String clientId = folder.clientIdIn(folder.at(position));
    rows.delete(Table.RECEIPT_ENDS, end.key());
    rows.delete(Table.RECEIPTS, folder.key(position));
    rows.delete(Table.CLIENT_IDS, folder.key(clientId));
    if (folder.holdsOrders()) {
      rows.delete(Table.ORDER_OWNERS, ReceiptFolder.ownerKey(position));
    }
    ReceiptCounts.add(rows, folder.user(), -1, 0);
  }
}
