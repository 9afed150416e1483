package io.rialto.node.machine.chassis;

import java.util.List;

/**
 * One entry of the replicated log.
 *
 * @param life the life of the cluster that begins before anything else in the entry, or null
 * @param machine whose the rows are from this entry on, or null if they stay what they are
 * @param server the node that was leader for it
 * @param stampMillis that leader's clock; log time is the maximum of this and the log time before
 */
public record Entry(
    long index,
    long term,
    ClusterLife life,
    MachineMark machine,
    String server,
    long stampMillis,
    List<? extends Fact> facts,
    List<Operation> operations) {

  /** An entry that names no machine. */
  public Entry(
      long index,
      long term,
      ClusterLife life,
      String server,
      long stampMillis,
      List<? extends Fact> facts,
      List<Operation> operations) {
    this(index, term, life, null, server, stampMillis, facts, operations);
  }

  /** An entry of the life that goes on. */
  public Entry(
      long index,
      long term,
      String server,
      long stampMillis,
      List<? extends Fact> facts,
      List<Operation> operations) {
    this(index, term, null, null, server, stampMillis, facts, operations);
  }
}
