package io.rialto.node.lifecycle;

import io.rialto.node.directory.Floor;
import io.rialto.node.member.Membership;
import java.util.Optional;

/**
 * How a node starts, as far as its options and its directory tell. Two ways of returning with less
 * show only later: a member that was wiped is {@link New} until the others say that they hold data,
 * and a torn tail is found when the log is opened.
 */
public sealed interface StartKind {
  /** What a node does about its membership once Ratis runs. */
  enum MembershipStep {
    HALT_IF_REMOVED,
    JOIN_AS_VOTER,
    JOIN_AS_READ_REPLICA
  }

  /** The floor is present if an automatic rebuild is in progress. */
  static StartKind of(Membership membership, boolean isEmpty, Optional<Floor> rebuildFloor) {
    StartKind usual = of(membership, isEmpty);
    return rebuildFloor.isPresent()
        ? new Rebuilding(isEmpty, usual.membershipStep(), rebuildFloor.get())
        : usual;
  }

  private static StartKind of(Membership membership, boolean isEmpty) {
    if (membership.isReadReplica()) {
      return new ReadReplica(isEmpty);
    }
    if (membership.isNewcomer()) {
      return new Joining(isEmpty);
    }
    return isEmpty ? new New() : new Existing();
  }

  /** Whether Ratis has never run on the directory as it is now, or only to ask for admission. */
  boolean isEmpty();

  /** Whether Ratis must wait until the others give a vote floor, or turn out to be empty too. */
  default boolean waitsForOthers() {
    return isEmpty();
  }

  default MembershipStep membershipStep() {
    return MembershipStep.HALT_IF_REMOVED;
  }

  /** One of {@code --members} on an empty directory. No other kind may begin a cluster. */
  record New() implements StartKind {
    @Override
    public boolean isEmpty() {
      return true;
    }
  }

  /** One of {@code --members} with its log. */
  record Existing() implements StartKind {
    @Override
    public boolean isEmpty() {
      return false;
    }
  }

  /** A node with {@code --join}, which may have got its vote in an earlier run. */
  record Joining(boolean isEmpty) implements StartKind {
    @Override
    public MembershipStep membershipStep() {
      return MembershipStep.JOIN_AS_VOTER;
    }
  }

  /** A node that replicates the log and never votes. */
  record ReadReplica(boolean isEmpty) implements StartKind {
    @Override
    public MembershipStep membershipStep() {
      return MembershipStep.JOIN_AS_READ_REPLICA;
    }
  }

  /** A node of any role that returns with less, because a repair has set its data aside. */
  record Rebuilding(boolean isEmpty, MembershipStep membershipStep, Floor floor)
      implements StartKind {
    /** It has its floor already, and the others may need its vote to elect a leader. */
    @Override
    public boolean waitsForOthers() {
      return false;
    }
  }
}
