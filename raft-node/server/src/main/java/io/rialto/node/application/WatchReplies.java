package io.rialto.node.application;

import com.google.protobuf.ByteString;
import io.rialto.node.transport.TransportLimits;
import io.rialto.proto.trading.LatestQuote;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchedRow;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Puts what one look shows a watcher into replies, as many as its size takes. Used once. */
public final class WatchReplies {
  private final WatchView look;
  private final Consumer<WatchReply> out;
  private final BooleanSupplier mayGoOn;
  private WatchReply.Builder reply;
  private int bytes;
  private boolean isEmpty = true;

  /**
   * @param beginsAnew whether everything follows
   * @param mayGoOn asked behind each reply but the last; may wait for the reader
   */
  public WatchReplies(
      WatchView look, boolean beginsAnew, Consumer<WatchReply> out, BooleanSupplier mayGoOn) {
    this.look = look;
    this.out = out;
    this.mayGoOn = mayGoOn;
    this.reply = next().setBeginsAnew(beginsAnew);
  }

  private WatchReply.Builder next() {
    return WatchReply.newBuilder()
        .setLogIndex(look.logIndex())
        .setLogTimeMillis(look.logTimeMillis())
        .setClusterLife(look.clusterLife());
  }

  /** False if there is no use in going on. */
  public boolean add(Summary account) {
    reply.addAccounts(account);
    return added(account.getSerializedSize());
  }

  /** False if there is no use in going on. */
  public boolean add(LatestQuote quote) {
    reply.addQuotes(quote);
    return added(quote.getSerializedSize());
  }

  /** A row, or that it is gone; false if there is no use in going on. */
  public boolean add(String key, Optional<ByteString> value) {
    WatchedRow.Builder row = WatchedRow.newBuilder().setKey(key);
    value.ifPresent(row::setValue);
    reply.addRows(row);
    return added(row.build().getSerializedSize());
  }

  private boolean added(int more) {
    isEmpty = false;
    bytes += more;
    if (bytes < TransportLimits.REPLY_BATCH_BYTES_MAX) {
      return true;
    }
    out.accept(reply.setGoesOn(true).build());
    reply = next();
    bytes = 0;
    return mayGoOn.getAsBoolean();
  }

  public boolean isEmpty() {
    return isEmpty;
  }

  public void end() {
    out.accept(reply.build());
  }
}
