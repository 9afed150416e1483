package io.rialto.node.raft.membership;

import java.util.Optional;
import org.apache.ratis.server.RaftConfiguration;

/** The leader's verdict on removing a member. It holds only for the members that were checked. */
public final class Removal {
  private final String leaving;
  private final RaftConfiguration checked;
  private final Optional<String> objection;
  private final String heir;

  Removal(String leaving, RaftConfiguration checked, Optional<String> objection, String heir) {
    this.leaving = leaving;
    this.checked = checked;
    this.objection = objection;
    this.heir = heir;
  }

  String leaving() {
    return leaving;
  }

  RaftConfiguration checked() {
    return checked;
  }

  /** Why the member must stay; empty if it may go. */
  public Optional<String> objection() {
    return objection;
  }

  /** Who should lead if the leader itself goes; null for whichever node is elected. */
  public String heir() {
    return heir;
  }
}
