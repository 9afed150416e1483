package io.rialto.node.raft.ratis;

import java.util.EnumSet;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftClientProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/**
 * Takes Ratis' client and admin services off the Raft port. They would let a caller append any
 * bytes or change the configuration, and a node does both within its own process.
 *
 * <p>Ratis has no setting for this. In gRPC a service replaces an earlier one of the same name, so
 * each is replaced by one without methods.
 */
public final class PeerServiceOnly implements GrpcServices.Customizer {
  private final GrpcServices.Customizer others;

  /** The other customizer is applied too. */
  public PeerServiceOnly(GrpcServices.Customizer others) {
    this.others = others;
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
    return others
        .customize(builder, types)
        .addService(
            ServerServiceDefinition.builder(RaftClientProtocolServiceGrpc.SERVICE_NAME).build())
        .addService(ServerServiceDefinition.builder(AdminProtocolServiceGrpc.SERVICE_NAME).build());
  }
}
