package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.RowSink;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayDeque;
import java.util.Collection;

/**
 * An open session: which of its sequences have a reply, and where. The replies themselves are in
 * rows, those of one entry together in a block; only what the current entry records is in memory.
 */
final class Session {

  /** The replies recorded in one entry; all of them are below or at {@code highest}. */
  private record Block(long index, long highest, int replies) {}

  private static final int BLOCK_HEAP_BYTES = 40;

  private final long id;
  private final String owner;
  private long lastUseMillis;
  private long lowestUnanswered;
  private long highestRecorded;
  private SequenceRing recorded = new SequenceRing();
  private ArrayDeque<Block> blocks = new ArrayDeque<>();
  private int keptReplies;
  private ReplyBlocks.Writer fresh = new ReplyBlocks.Writer();
  private boolean inUse;
  private long weighedBytes;

  private Session(
      long id, String owner, long lastUseMillis, long lowestUnanswered, long highestRecorded) {
    this.id = id;
    this.owner = owner;
    this.lastUseMillis = lastUseMillis;
    this.lowestUnanswered = lowestUnanswered;
    this.highestRecorded = highestRecorded;
    recorded.forgetBelow(lowestUnanswered);
  }

  /**
   * @param owner the user whose it is; empty where nobody had logged in
   */
  static Session opened(long id, String owner, Moment moment) {
    return new Session(id, owner, moment.logTimeMillis(), 1, 0);
  }

  /** A stored session, without its replies. */
  static Session decode(byte[] key, byte[] row) {
    RowDecoder value = new RowDecoder(row);
    long lastUseMillis = value.number();
    long lowestUnanswered = value.number();
    long highestRecorded = value.number();
    String owner = value.isAtEnd() ? "" : value.text();
    value.end();
    return new Session(
        new RowDecoder(key).fixed8(), owner, lastUseMillis, lowestUnanswered, highestRecorded);
  }

  byte[] encode() {
    RowEncoder row =
        new RowEncoder().number(lastUseMillis).number(lowestUnanswered).number(highestRecorded);
    return (owner.isEmpty() ? row : row.text(owner)).toBytes();
  }

  /** Takes notice of a stored block; to be called in the order of their log indexes. */
  void hasBlock(long index, Collection<Long> sequences) {
    long highest = 0;
    for (long sequence : sequences) {
      highest = Math.max(highest, sequence);
      if (sequence >= lowestUnanswered) {
        recorded.put(sequence, index);
      }
    }
    keep(new Block(index, highest, sequences.size()));
  }

  private void keep(Block block) {
    blocks.addLast(block);
    keptReplies += block.replies();
  }

  /** The replies in its stored blocks; those of the current entry do not count yet. */
  int keptReplies() {
    return keptReplies;
  }

  /** About the heap that the index of its replies took at the latest {@link #weigh}. */
  long weighedBytes() {
    return weighedBytes;
  }

  /** Brings that up to date, and returns by how much it has grown. */
  long weigh() {
    long before = weighedBytes;
    weighedBytes = recorded.heapBytes(keptReplies) + (long) blocks.size() * BLOCK_HEAP_BYTES;
    return weighedBytes - before;
  }

  /** The rows that {@link #end} deletes. */
  int rowCount() {
    return 1 + blocks.size();
  }

  /** Gives back the memory of replies that are forgotten; changes no result. */
  void compact() {
    recorded = recorded.compacted();
    blocks = new ArrayDeque<>(blocks);
  }

  long id() {
    return id;
  }

  String owner() {
    return owner;
  }

  /** Log time of its latest operation. */
  long lastUseMillis() {
    return lastUseMillis;
  }

  /** Replies below it are forgotten. */
  long lowestUnanswered() {
    return lowestUnanswered;
  }

  /** No sequence above it has a reply. */
  long highestRecorded() {
    return highestRecorded;
  }

  /** Whether the current entry has used it. */
  boolean isInUse() {
    return inUse;
  }

  /** It is in use now. */
  void use(Moment moment) {
    inUse = true;
    lastUseMillis = moment.logTimeMillis();
  }

  /** Whether a sequence has a reply. */
  boolean has(long sequence) {
    return recorded.indexOf(sequence) != 0;
  }

  /** The log index of the block that holds a sequence's reply; 0 if there is none. */
  long blockOf(long sequence) {
    return recorded.indexOf(sequence);
  }

  /** The reply to a sequence of the current entry; null if it is not of this entry. */
  byte[] fresh(long sequence) {
    return fresh.find(sequence);
  }

  /** The client has all replies below {@code lowest}. */
  void forgetBelow(long lowest) {
    if (lowest > lowestUnanswered) {
      lowestUnanswered = lowest;
      recorded.forgetBelow(lowest);
    }
  }

  /** Records what a sequence has come to, and forgets all replies below {@code lowest}. */
  void record(long lowest, long sequence, Moment moment, RowEncoder reply) {
    forgetBelow(lowest);
    highestRecorded = Math.max(highestRecorded, sequence);
    recorded.put(sequence, moment.index());
    fresh.add(sequence, reply);
  }

  /** Writes what the entry has changed. */
  void endEntry(Moment moment, RowSink rows) {
    inUse = false;
    while (!blocks.isEmpty() && blocks.peekFirst().highest() < lowestUnanswered) {
      Block forgotten = blocks.removeFirst();
      keptReplies -= forgotten.replies();
      rows.delete(Table.REPLIES, Keys.replies(id, forgotten.index()));
    }
    if (fresh.highest() >= lowestUnanswered) {
      rows.put(Table.REPLIES, Keys.replies(id, moment.index()), fresh.from(lowestUnanswered));
      keep(new Block(moment.index(), fresh.highest(), fresh.countFrom(lowestUnanswered)));
    }
    fresh = new ReplyBlocks.Writer();
    rows.put(Table.SESSIONS, Keys.session(id), encode());
  }

  /** Takes the session's rows away. */
  void end(RowSink rows) {
    rows.delete(Table.SESSIONS, Keys.session(id));
    blocks.forEach(block -> rows.delete(Table.REPLIES, Keys.replies(id, block.index())));
  }
}
