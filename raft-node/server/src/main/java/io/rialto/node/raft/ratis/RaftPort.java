package io.rialto.node.raft.ratis;

import io.rialto.metrics.ConnectionLimit;
import io.rialto.metrics.ProcessResources;
import io.rialto.node.raft.RaftLimits;
import io.rialto.node.raft.ratis.filter.AddresseeCheck;
import io.rialto.node.raft.ratis.filter.IdentityReply;
import io.rialto.node.raft.ratis.filter.IncarnationCheck;
import io.rialto.node.raft.ratis.floor.FloorGossip;
import java.util.function.BooleanSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftGroupMemberId;

/**
 * The interceptors of a node's Raft port.
 *
 * @param network wraps all that see Raft messages, so that a test can delay and drop messages
 */
public record RaftPort(GrpcServices.Customizer network) {
  public static final RaftPort PLAIN = new RaftPort(GrpcServices.Customizer.getDefaultInstance());

  /** Installs them and the limit on connections, which it returns. */
  public ConnectionLimit configure(
      Parameters parameters,
      RaftGroupMemberId self,
      RaftSafety safety,
      FloorGossip floors,
      MoveGossip moves,
      IncarnationCheck incarnations,
      LeaderLines lines,
      BooleanSupplier isFollower) {
    ConnectionLimit limit = RaftAcceptor.limit(ProcessResources.current());
    GrpcServices.Customizer inner =
        new PeerServiceOnly(new EntriesAtOnce(new CommitIndexGuard(lines), isFollower));
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters,
        (builder, types) ->
            network
                .customize(
                    inner
                        .customize(
                            RaftAcceptor.install(builder, limit, RaftLimits.RAFT_PING_SECONDS),
                            types)
                        .intercept(safety.replies())
                        .intercept(floors)
                        .intercept(moves)
                        .intercept(incarnations)
                        .intercept(new AddresseeCheck(self.getPeerId())),
                    types)
                .intercept(new IdentityReply(self, incarnations)));
    return limit;
  }
}
