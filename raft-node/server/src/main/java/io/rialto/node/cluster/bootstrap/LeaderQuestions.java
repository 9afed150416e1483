package io.rialto.node.cluster.bootstrap;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.transport.PeerFailure;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.NodeStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the leader through the members and asks it, for a node that gets no entries. Blocks. */
public final class LeaderQuestions {
  private final Membership membership;
  private final PeerClient peers;

  /** A log that is being replayed may name members that are long gone. */
  private final List<Member> firstOthers;

  public LeaderQuestions(Membership membership, Transport transport) {
    this.membership = membership;
    this.peers = new PeerClient(transport);
    this.firstOthers = membership.others();
  }

  /**
   * Asks once.
   *
   * @param question gives what is still lacking, or throws the leader's refusal
   * @return that, or why the leader could not be asked; empty if nothing is lacking
   */
  public Optional<String> ask(Function<ManagedChannel, Optional<String>> question) {
    String why = "no member answers";
    for (Member member :
        Stream.concat(membership.others().stream(), firstOthers.stream()).distinct().toList()) {
      Optional<NodeStatus> status = status(member).filter(membership.cluster()::includes);
      Optional<String> leader = status.flatMap(LeaderQuestions::leader);
      if (leader.isPresent()) {
        try {
          return peers.callOnce(leader.get(), question);
        } catch (StatusRuntimeException refused) {
          return Optional.of(
              refused.getCause() == null && refused.getStatus().getDescription() != null
                  ? refused.getStatus().getDescription()
                  : "the leader at " + leader.get() + ": " + PeerFailure.of(refused));
        }
      }
      why = status.isPresent() ? "there is no leader" : why;
    }
    return Optional.of(why);
  }

  /** The client address of the leader that a node knows of. */
  static Optional<String> leader(NodeStatus status) {
    return status.getMembersList().stream()
        .filter(member -> member.getNodeId().equals(status.getLeaderId()))
        .map(io.rialto.proto.cluster.Member::getEndpoint)
        .findAny();
  }

  private Optional<NodeStatus> status(Member member) {
    return peers.callOnce(
        member.service().toString(),
        channel ->
            PeerClient.status(member.id(), channel, BootstrapLimits.ROLL_CALL_ANSWER_MILLIS_MAX));
  }
}
