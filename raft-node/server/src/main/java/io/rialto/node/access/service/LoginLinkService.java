package io.rialto.node.access.service;

import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Token;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.access.CreateLoginLinkRequest;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LoginLinkReply;
import io.rialto.proto.access.LoginLinksGrpc;
import io.rialto.proto.access.UseLoginLinkRequest;
import io.rialto.proto.trading.ResultCode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Serves login links. Only the hash of a secret goes into the log. */
public final class LoginLinkService extends LoginLinksGrpc.LoginLinksImplBase {
  private static final LoginLinkReply KIND = LoginLinkReply.getDefaultInstance();

  private final AccessOperations operations;
  private final AccessService access;

  LoginLinkService(AccessOperations operations, AccessService access) {
    this.operations = operations;
    this.access = access;
  }

  @Override
  public void createLoginLink(CreateLoginLinkRequest request, StreamObserver<LoginLinkReply> out) {
    Caller caller = Authentication.caller();
    if (caller.user().isEmpty()) {
      AccessOperations.refuse(out, KIND, Refusal.notLoggedIn("a login link belongs to a user"));
      return;
    }
    String secret = Base64.getUrlEncoder().withoutPadding().encodeToString(Token.newSecret());
    operations.submit(
        caller,
        operation ->
            operation
                .getCreateLinkBuilder()
                .setUser(caller.user())
                .setSecret(hash(secret))
                .setLifeMillis(ChassisLimits.LOGIN_LINK_MILLIS),
        out,
        KIND,
        result -> created(result, secret));
  }

  private static LoginLinkReply created(Result result, String secret) {
    LoginLinkReply.Builder reply = RosterReplies.of(LoginLinkReply.newBuilder(), result);
    if (reply.getCode() == ResultCode.OK) {
      reply
          .setSecret(secret)
          .setEndMillis(result.reply().logTimeMillis() + ChassisLimits.LOGIN_LINK_MILLIS);
    }
    return reply.build();
  }

  @Override
  public void useLoginLink(UseLoginLinkRequest request, StreamObserver<LogInReply> out) {
    access.logInWithLink(hash(request.getSecret()), out);
  }

  private static String hash(String secret) {
    return Token.sha256(secret.getBytes(StandardCharsets.UTF_8));
  }
}
