package io.rialto.admin.cluster;

import io.rialto.client.cli.AccessChanges;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.access.WhoAmIRequest;
import io.rialto.proto.trading.ResultCode;
import java.util.UUID;

/** Closes clusters: nobody acts in them without a log-in. */
public final class ClusterAccess {

  /** Who is made by it. */
  public static final String ADMINISTRATOR = "root";

  private ClusterAccess() {}

  public static boolean isClosed(ClusterFile cluster) throws ClusterException {
    try (AccessClient client = AccessClient.connectFailFast(cluster.clientOptions())) {
      WhoAmIReply reply =
          client.call(AccessGrpc.getWhoAmIMethod(), WhoAmIRequest.getDefaultInstance());
      if (reply.getCode() != ResultCode.OK) {
        throw new ClusterException("no node says who may do what: " + reply.getMessage());
      }
      return reply.getIsClosed();
    }
  }

  /** Closes it, with an administrator of this password. */
  public static void close(ClusterFile cluster, String password) throws ClusterException {
    try (AccessClient client = AccessClient.connectFailFast(cluster.clientOptions())) {
      CloseRequest close =
          CloseRequest.newBuilder().setUser(ADMINISTRATOR).setPassword(password).build();
      AccessReply closed = AccessChanges.close(client, close);
      if (closed.getCode() != ResultCode.OK) {
        throw new ClusterException(
            "the cluster could not be closed: " + closed.getCode() + ": " + closed.getMessage());
      }
    }
  }

  /** Closes it; returns how its administrator reaches it, who logs in again by itself. */
  public static ClientOptions close(ClusterFile cluster) throws ClusterException {
    String password = UUID.randomUUID().toString();
    close(cluster, password);
    return cluster.clientOptions().withLogIn(ADMINISTRATOR, password);
  }
}
