package io.rialto.node.machine.chassis;

import java.util.List;

/**
 * One entry of the replicated log.
 *
 * @param life the life of the cluster that begins before anything else in the entry, or null
 * @param rowForm the storage format from this entry on, or 0 if the entry names none
 * @param machine whose the rows are from this entry on, or null if they stay what they are
 * @param code a part of the jar that is to apply entries, or null
 * @param server the node that was leader for it
 * @param stampMillis that leader's clock; log time is the maximum of this and the log time before
 */
public record Entry(
    long index,
    long term,
    ClusterLife life,
    int rowForm,
    MachineMark machine,
    CodePart code,
    String server,
    long stampMillis,
    List<? extends Fact> facts,
    List<Operation> operations) {

  /** An entry that brings no jar. */
  public Entry(
      long index,
      long term,
      ClusterLife life,
      int rowForm,
      MachineMark machine,
      String server,
      long stampMillis,
      List<? extends Fact> facts,
      List<Operation> operations) {
    this(index, term, life, rowForm, machine, null, server, stampMillis, facts, operations);
  }

  /** An entry that names no machine and no storage format. */
  public Entry(
      long index,
      long term,
      ClusterLife life,
      String server,
      long stampMillis,
      List<? extends Fact> facts,
      List<Operation> operations) {
    this(index, term, life, 0, null, server, stampMillis, facts, operations);
  }

  /** An entry of the life that goes on. */
  public Entry(
      long index,
      long term,
      String server,
      long stampMillis,
      List<? extends Fact> facts,
      List<Operation> operations) {
    this(index, term, null, 0, null, server, stampMillis, facts, operations);
  }

  /** The same entry with other code. */
  public Entry with(MachineMark named, CodePart part) {
    return new Entry(
        index, term, life, rowForm, named, part, server, stampMillis, facts, operations);
  }
}
