package org.apache.ratis.server.impl;

import io.rialto.ratis.Replaces;
import io.rialto.ratis.TermBoundChange;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;

/** For a leader that begins a membership change. */
final class MembershipPatches {
  private MembershipPatches() {}

  /** Runs under the server's lock, so the term cannot end between the check and the start. */
  @Replaces(call = "startSetConfiguration", in = "RaftServerImpl.setConfigurationAsync")
  static PendingRequest startInItsTerm(
      LeaderStateImpl leader, SetConfigurationRequest request, List<RaftPeer> voters)
      throws SetConfigurationException {
    if (request instanceof TermBoundChange change && change.term() != leader.getCurrentTerm()) {
      throw new SetConfigurationException("there has been an election meanwhile");
    }
    return leader.startSetConfiguration(request, voters);
  }
}
