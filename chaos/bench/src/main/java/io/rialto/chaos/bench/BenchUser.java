package io.rialto.chaos.bench;

import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.SetPasswordRequest;
import io.rialto.proto.trading.ResultCode;
import java.util.UUID;

/** A trader that a benchmark has made on its cluster. */
public record BenchUser(String name, String password) {

  /**
   * Makes one.
   *
   * @param administrator of a cluster with authentication
   */
  public static BenchUser make(ClientOptions administrator, String name) throws BenchException {
    String password = UUID.randomUUID().toString();
    try (AccessClient access = AccessClient.connect(administrator)) {
      access.call(
          AccessGrpc.getPutUserMethod(),
          PutUserRequest.newBuilder().setUser(name).setIsNew(true).build());
      String code =
          access
              .call(
                  AccessGrpc.getMakeCodeMethod(),
                  MakeCodeRequest.newBuilder().setUser(name).build())
              .getPasswordCode();
      SetPasswordRequest set =
          SetPasswordRequest.newBuilder()
              .setUser(name)
              .setCode(code)
              .setNewPassword(password)
              .build();
      if (access.call(AccessGrpc.getSetPasswordMethod(), set).getCode() != ResultCode.OK) {
        throw new BenchException("no user could be made to log in");
      }
    }
    return new BenchUser(name, password);
  }

  /** Logs in; returns the token. */
  String logIn(ClientOptions cluster) {
    try (AccessClient access = AccessClient.connect(cluster.withToken(""))) {
      return access.logIn(name, password).getToken();
    }
  }
}
