package io.rialto.node.inspect;

import com.google.protobuf.ByteString;
import io.rialto.node.inspect.Replica.State;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.offline.Checkpoint;
import io.rialto.node.offline.EntryText;
import io.rialto.node.offline.History;
import io.rialto.node.offline.History.Replay;
import io.rialto.node.process.Reasons;
import io.rialto.node.raft.ratis.StoredLog.Range;
import io.rialto.proto.cluster.ClusterCensus;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** Prints the rows in which two replicas differ, and the entries in which that began. */
final class Comparison {
  private final Replica a;
  private final Replica b;
  private final PrintWriter out;
  private final NavigableMap<Long, ByteString> hashesOfA;
  private final NavigableMap<Long, ByteString> hashesOfB;

  Comparison(Replica a, Replica b, PrintWriter out) throws IOException {
    this.a = a;
    this.b = b;
    this.out = out;
    hashesOfA = KnownHashes.of(a, b);
    hashesOfB = KnownHashes.of(b, a);
  }

  /**
   * Returns whether they are equal.
   *
   * @param at the log index at which rows are compared; empty to choose one
   */
  boolean print(OptionalLong at) throws IOException {
    if (!a.isSameCluster(b)) {
      out.println(
          "WARNING: these are of different clusters, so a difference is no divergence. A: "
              + ClusterCensus.name(a.clusterId(), a.incarnation())
              + "; B: "
              + ClusterCensus.name(b.clusterId(), b.incarnation()));
    }
    DivergenceRange range = DivergenceRange.of(hashesOfA, hashesOfB);
    long index = at.isPresent() ? at.getAsLong() : commonIndex(range);
    boolean rowsDiffer;
    boolean chainsDiffer;
    try (State ofA = a.at(index);
        State ofB = b.at(index)) {
      out.println("comparing at log index " + index);
      out.println("A: " + a.directory() + ": " + ofA.origin());
      out.println("B: " + b.directory() + ": " + ofB.origin());
      RowDifferences rows = new RowDifferences(ofA.rows(), ofB.rows());
      print(rows);
      rowsDiffer = rows.count() > 0;
      chainsDiffer = !Arrays.equals(ofA.rows().applied().hash(), ofB.rows().applied().hash());
      if (chainsDiffer) {
        range = range.differingAt(rows.firstAudited().orElse(index)).differingAt(index);
      }
    }
    if (range.isProven()) {
      print(narrowed(range, index));
      if (!rowsDiffer && !chainsDiffer && range.differed() <= index) {
        out.println("the rows that differed are not on disk, and a replay gives equal ones");
      }
    } else if (rowsDiffer) {
      out.println("the hash chains agree, so no entry caused this: rows changed outside the log");
    } else {
      out.println("the hash chains agree");
    }
    return !rowsDiffer && !range.isProven();
  }

  /**
   * The first index that is at or after the newest rows of both, so that stored rows are compared
   * and as little as possible is replayed. If reports prove a later difference, that index.
   */
  private long commonIndex(DivergenceRange range) throws IOException {
    long wanted = Math.max(newestRows(a), newestRows(b));
    wanted = range.isProven() ? Math.max(wanted, range.differed()) : wanted;
    List<Range> common = new ArrayList<>();
    for (Range ofA : a.showable()) {
      for (Range ofB : b.showable()) {
        common.add(new Range(Math.max(ofA.first(), ofB.first()), Math.min(ofA.last(), ofB.last())));
      }
    }
    common.removeIf(both -> both.first() > both.last());
    if (common.isEmpty()) {
      if (range.isProven()) {
        print(range);
      }
      throw new IOException(
          "no log index is within reach of both: A has "
              + History.text(a.showable())
              + ", B has "
              + History.text(b.showable())
              + (a.machine().hasCode() && b.machine().hasCode() ? "" : ". Try --machine"));
    }
    for (Range both : common) {
      if (wanted > 0 && both.last() >= wanted) {
        return Math.max(wanted, both.first());
      }
    }
    return common.get(common.size() - 1).last();
  }

  private static long newestRows(Replica replica) {
    return replica.history().checkpoints().stream().mapToLong(Checkpoint::index).max().orElse(0);
  }

  /** A replay from where both agree gives the third chain; it goes as far as either is known. */
  private DivergenceRange narrowed(DivergenceRange range, long last) {
    if (range.differed() == range.agreed() + 1) {
      return range;
    }
    for (Replica source : List.of(a, b)) {
      NavigableMap<Long, ByteString> third = new TreeMap<>();
      if (source.machine().hasCode() && canReplay(source, range.agreed(), last)) {
        try (Replay replay =
            source
                .history()
                .replay(
                    last,
                    range.agreed(),
                    source.machine().blueprint(),
                    source.work(),
                    mark -> note(mark, third))) {
          note(replay.state().applied(), third);
        } catch (IOException e) {
          out.println("a replay that could narrow the range failed: " + Reasons.of(e));
          return range;
        }
        return range.narrowed(hashesOfA, hashesOfB, third);
      }
    }
    return range;
  }

  private static boolean canReplay(Replica source, long from, long last) {
    History history = source.history();
    return history.log().reachFrom(0) >= last
        || history.checkpoints().stream()
            .anyMatch(
                rows -> rows.index() <= from && history.log().reachFrom(rows.index()) >= last);
  }

  private void note(AppliedMark mark, NavigableMap<Long, ByteString> third) {
    if (hashesOfA.containsKey(mark.index()) || hashesOfB.containsKey(mark.index())) {
      third.put(mark.index(), ByteString.copyFrom(mark.hash()));
    }
  }

  private void print(RowDifferences rows) {
    out.println(
        rows.count() == 0
            ? "no row differs"
            : "rows that differ: " + rows.count() + " " + rows.countByTable());
    rows.shown().forEach(row -> out.println("  " + row));
    if (rows.count() > rows.shown().size()) {
      out.println("  and " + (rows.count() - rows.shown().size()) + " more");
    }
  }

  private void print(DivergenceRange range) throws IOException {
    Range entries = new Range(range.agreed() + 1, range.differed());
    out.println(
        (range.agreed() == 0
                ? "no hash shows that they ever agreed"
                : "they agree up to log index " + range.agreed())
            + "; the first difference is in "
            + (entries.first() == entries.last() ? "entry " : "entries ")
            + entries);
    Replica holder = a.history().log().reachFrom(range.agreed()) >= entries.last() ? a : b;
    EntryText text = holder.machine().text();
    AtomicLong count = new AtomicLong();
    holder
        .history()
        .log()
        .forEach(
            entries.first(),
            entries.last(),
            stored -> {
              for (String command : text.commands(stored)) {
                if (count.incrementAndGet() <= RowDifferences.DIFF_ROWS_SHOWN_MAX) {
                  out.println("  " + command);
                }
              }
            });
    if (count.get() > RowDifferences.DIFF_ROWS_SHOWN_MAX) {
      out.println("  and more: --log " + entries.first() + ".." + entries.last() + " shows all");
    }
  }
}
