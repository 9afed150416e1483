package io.rialto.node.cluster.join;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.rialto.node.cluster.bootstrap.JoinRecord;
import io.rialto.node.cluster.bootstrap.PeerClient;
import io.rialto.node.member.AddressException;
import io.rialto.node.member.Member;
import io.rialto.node.member.Member.Address;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.transport.PeerFailure;
import io.rialto.node.transport.Transport;
import io.rialto.node.transport.TransportLimits;
import io.rialto.proto.cluster.IntroduceRequest;
import io.rialto.proto.cluster.Introduction;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.shape.NodeIds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Asks a running cluster for what a new node must know, and picks its id and addresses. Blocks. */
public final class JoinQuestion {
  /** Stands in for the id while that is not chosen yet. */
  private static final String UNNAMED = "new";

  private final NodeOptions options;
  private final Transport transport;

  /** None of the nodes of {@code --join} has introduced its cluster. */
  public static final class NoAnswerException extends Exception {
    private static final long serialVersionUID = 1L;

    NoAnswerException(List<String> reasons) {
      super("no member of a cluster answers. " + String.join("; ", reasons));
    }
  }

  public JoinQuestion(NodeOptions options, Transport transport) {
    this.options = options;
    this.transport = transport;
  }

  /** Whether a node that has never been admitted can go on at the addresses that it has stored. */
  public boolean keepsAddresses(Member stored) {
    if (options.address() != null) {
      return options.address().equals(stored.addresses());
    }
    return JoinAddress.uncertified(stored, transport).isEmpty()
        && (options.listen(stored.id()).isPresent() || JoinAddress.isFree(stored));
  }

  /**
   * Tries the endpoints of {@code --join} in turn. An {@code --id} that is taken becomes the next
   * generation, as n1.2 after n1, because Ratis knows an id by its first address.
   *
   * @param before what the node has stored. It cannot change if the cluster has that read replica,
   *     which is added before it has an entry, and may have missed the reply.
   * @param kept the node at the addresses that it keeps; empty to take those of the options
   * @param refusedId the id that a leader has refused this node
   * @throws AddressException if the node has no address that its peers would accept
   */
  public JoinRecord ask(
      Optional<JoinRecord> before, Optional<Member> kept, Optional<String> refusedId)
      throws AddressException, NoAnswerException {
    Optional<Member> given = kept.or(() -> options.address(UNNAMED));
    if (given.isPresent()) {
      JoinAddress.requireCertified("--address", given.get(), transport);
    }
    List<String> reasons = new ArrayList<>();
    for (String endpoint : options.join()) {
      try {
        return askAt(endpoint, before, given, refusedId);
      } catch (AddressException own) {
        throw own;
      } catch (StatusRuntimeException | IOException noAnswer) {
        reasons.add(endpoint + ": " + PeerFailure.of(noAnswer));
      }
    }
    throw new NoAnswerException(reasons);
  }

  private JoinRecord askAt(
      String endpoint,
      Optional<JoinRecord> before,
      Optional<Member> given,
      Optional<String> refusedId)
      throws IOException {
    PeerClient peers = new PeerClient(transport);
    try {
      Channel member = peers.channel(endpoint);
      Introduction told = introduce(member, IntroduceRequest.getDefaultInstance());
      if (before.isPresent()
          && before.get().isReadReplica()
          && told.getReadReplicasList().contains(before.get().self().toProto())) {
        Member self = before.get().self();
        throw new AddressException(
            "the cluster has this node as the read replica %s at %s, and it has no data yet. Start it with that id and address, or remove it and join on an empty directory"
                .formatted(self.id(), self.addresses()),
            null);
      }
      List<Member> members = told.getMembersList().stream().map(Member::of).toList();
      String addresses =
          given.isPresent()
              ? given.get().addresses()
              : defaultAddresses(Address.parse(endpoint), members);
      List<String> taken =
          Stream.of(
                  members.stream().map(Member::id),
                  told.getFormerIdsList().stream(),
                  refusedId.stream())
              .flatMap(ids -> ids)
              .toList();
      String id =
          options.nodeId() == null
              ? offeredId(member, addresses, refusedId).orElseGet(() -> NodeIds.next(taken))
              : notBefore(options.nodeId(), refusedId);
      return new JoinRecord(
          told.getClusterId(),
          Member.parseAll(free(id, taken) + "=" + addresses).get(0),
          members,
          told.getQuoteProxiesList(),
          told.getQuoteKeysList(),
          options.isReadReplica());
    } finally {
      peers.disconnect();
    }
  }

  /** Empty from 0.4.0 and earlier releases. */
  private static Optional<String> offeredId(
      Channel member, String addresses, Optional<String> refusedId) {
    IntroduceRequest request =
        IntroduceRequest.newBuilder()
            .setRaftEndpoint(addresses.substring(0, addresses.indexOf('/')))
            .setRefusedId(refusedId.orElse(""))
            .build();
    return Optional.of(introduce(member, request).getOfferedId()).filter(id -> !id.isEmpty());
  }

  private static Introduction introduce(Channel member, IntroduceRequest request) {
    return MembershipGrpc.newBlockingStub(member)
        .withDeadlineAfter(TransportLimits.WAYS_TRIED_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .introduce(request);
  }

  /** The member that is asked may know less than the leader, so generations never go back. */
  private static String notBefore(String id, Optional<String> refusedId) {
    return refusedId.filter(refused -> NodeIds.succeeds(refused, id)).orElse(id);
  }

  private static String free(String id, List<String> taken) {
    String free = id;
    while (taken.contains(free)) {
      free = NodeIds.successor(free);
    }
    return free;
  }

  private String defaultAddresses(Address asked, List<Member> members) throws IOException {
    String host = JoinAddress.host(JoinAddress.localTo(asked), transport);
    Optional<Member> bound = options.listen(UNNAMED);
    if (bound.isPresent()) {
      return JoinAddress.withPortsOf(bound.get(), host);
    }
    Member like =
        members.stream()
            .filter(member -> member.service().port() == asked.port())
            .findFirst()
            .orElse(members.get(0));
    return JoinAddress.withFreePorts(like, host);
  }
}
