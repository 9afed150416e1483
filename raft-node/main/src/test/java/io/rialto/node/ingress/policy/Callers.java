package io.rialto.node.ingress.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.SetPasswordRequest;
import io.rialto.proto.trading.OpenSessionRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import java.util.concurrent.TimeUnit;

/** Enables authentication on a cluster, and gives channels that carry its users' tokens. */
public final class Callers {
  static final String PASSWORD = "correct horse battery";

  final Channel nobody;
  public final Channel root;

  public Callers(Channel leader) {
    nobody = leader;
    CloseRequest close = CloseRequest.newBuilder().setUser("root").setPassword(PASSWORD).build();
    assertThat(access(nobody).close(close).getCode()).isEqualTo(ResultCode.OK);
    root = logIn("root");
  }

  static AccessGrpc.AccessBlockingStub access(Channel caller) {
    return AccessGrpc.newBlockingStub(caller)
        .withDeadlineAfter(TestNode.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  static TradingGrpc.TradingBlockingStub trading(Channel caller) {
    return TradingGrpc.newBlockingStub(caller)
        .withDeadlineAfter(TestNode.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  static long openSession(Channel caller) {
    return trading(caller).openSession(OpenSessionRequest.getDefaultInstance()).getSession();
  }

  public static Channel with(String token, Channel channel) {
    Metadata header = new Metadata();
    header.put(Authentication.AUTHORIZATION, "Bearer " + token);
    return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(header));
  }

  String token(String name) {
    LogInReply reply =
        access(nobody).logIn(LogInRequest.newBuilder().setUser(name).setPassword(PASSWORD).build());
    assertThat(reply.getCode()).as(reply.getMessage()).isEqualTo(ResultCode.OK);
    return reply.getToken();
  }

  Channel logIn(String name) {
    return with(token(name), nobody);
  }

  void put(PutUserRequest.Builder user) {
    assertThat(access(root).putUser(user.build()).getCode()).isEqualTo(ResultCode.OK);
  }

  /** Makes a user, and logs in. */
  public Channel user(String name, Role role) {
    put(PutUserRequest.newBuilder().setUser(name).setIsNew(true).setRole(role));
    String code =
        access(root).makeCode(MakeCodeRequest.newBuilder().setUser(name).build()).getPasswordCode();
    SetPasswordRequest set =
        SetPasswordRequest.newBuilder()
            .setUser(name)
            .setCode(code)
            .setNewPassword(PASSWORD)
            .build();
    assertThat(access(nobody).setPassword(set).getCode()).isEqualTo(ResultCode.OK);
    return logIn(name);
  }
}
