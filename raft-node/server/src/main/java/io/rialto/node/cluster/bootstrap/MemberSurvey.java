package io.rialto.node.cluster.bootstrap;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What each member holds, as one of them knows it at a moment, and what follows from that.
 *
 * <p>What was acknowledged lies on a majority's disks. As long as fewer have forgotten, those that
 * have not elect a leader that knows all of it, and that leader shows it by committing a {@link
 * Barrier}. A survey decides where there is nobody to lead.
 *
 * @param disks of all members, by id, the asking one included
 * @param neverHeldData members of which the operator says so; it counts for those that are silent
 */
record MemberSurvey(SortedMap<String, Disk> disks, Set<String> neverHeldData) {

  /** What a member says of its disk. */
  enum Disk {
    /** Neither log entries nor state; votes may be there. */
    BLANK,
    HOLDS_DATA,
    /** The member does not answer. */
    SILENT,
    /** At its address answers another node, or another cluster's. */
    STRANGE,
    /** The asking node is none of those that the member has for its cluster's. */
    OTHERS_ONLY
  }

  MemberSurvey {
    disks = new TreeMap<>(disks);
    neverHeldData = Set.copyOf(neverHeldData);
  }

  static MemberSurvey of(Map<String, Disk> disks, Set<String> neverHeldData) {
    return new MemberSurvey(new TreeMap<>(disks), neverHeldData);
  }

  /** Nobody holds anything: nothing was ever acknowledged, or all of it is gone. */
  boolean isNewCluster() {
    return disks.entrySet().stream()
        .allMatch(
            member ->
                member.getValue() == Disk.BLANK
                    || (member.getValue() == Disk.SILENT
                        && neverHeldData.contains(member.getKey())));
  }

  /** Of two members, the one that holds data can be elected with the other's vote. */
  boolean isReturnToTheOnlyOther() {
    return disks.size() == 2 && !members(Disk.HOLDS_DATA).isEmpty();
  }

  /** Whether those with data need none of the others for a majority. */
  boolean canElectALeader() {
    return members(Disk.HOLDS_DATA).size() >= majority();
  }

  private int majority() {
    return disks.size() / 2 + 1;
  }

  List<String> members(Disk disk) {
    return disks.keySet().stream().filter(id -> disks.get(id) == disk).toList();
  }

  /** Who is missing, and what to do; the same words on each node. */
  String advice() {
    List<String> sentences = new ArrayList<>();
    List<String> strange = members(Disk.STRANGE);
    if (!strange.isEmpty()) {
      sentences.add(
          "where "
              + and(strange)
              + " should be, another node or cluster answers: compare --members and --cluster-id");
    }
    List<String> closed = members(Disk.OTHERS_ONLY);
    if (!closed.isEmpty()) {
      sentences.add(
          "this node is not among the --members of "
              + and(closed)
              + ": give all nodes the same, or start it with --join to become a member of a cluster that"
              + " runs");
    }
    if (members(Disk.HOLDS_DATA).isEmpty()) {
      adviceForABirth(sentences);
    } else {
      adviceForAReturn(sentences);
    }
    return String.join(". ", sentences);
  }

  private void adviceForABirth(List<String> sentences) {
    List<String> silent = members(Disk.SILENT);
    if (!silent.isEmpty()) {
      sentences.add(
          "waiting for "
              + and(silent)
              + ": an empty node first asks each member whether it holds data. Start "
              + and(silent)
              + ". Only for members that never held data of this cluster there is --without "
              + String.join(",", silent)
              + ", beside --bootstrap");
    }
  }

  private void adviceForAReturn(List<String> sentences) {
    List<String> holders = members(Disk.HOLDS_DATA);
    List<String> blank = members(Disk.BLANK);
    List<String> silent = members(Disk.SILENT);
    sentences.add(
        and(holders)
            + hold(holders)
            + " data of this cluster"
            + (blank.isEmpty() ? "" : ", " + and(blank) + hold(blank) + " none"));
    if (canElectALeader() || isReturnToTheOnlyOther()) {
      sentences.add("Waiting until a leader among " + and(holders) + " answers");
      return;
    }
    if (!silent.isEmpty()) {
      sentences.add("Start " + and(silent) + " with the data directory that was there before");
    }
    int missing = majority() - holders.size() - silent.size();
    if (missing > 0) {
      sentences.add(
          "No leader can be elected until "
              + missing
              + " of "
              + and(blank)
              + " can start from its former data: stop it, put its directory or disk back, start it");
    }
  }

  private static String hold(List<String> ids) {
    return ids.size() == 1 ? " holds" : " hold";
  }

  private static String and(Collection<String> ids) {
    List<String> all = List.copyOf(ids);
    int last = all.size() - 1;
    return last < 1
        ? String.join("", all)
        : String.join(", ", all.subList(0, last)) + " and " + all.get(last);
  }
}
