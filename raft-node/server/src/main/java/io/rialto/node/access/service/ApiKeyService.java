package io.rialto.node.access.service;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Identity;
import io.rialto.node.access.Token;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.reads.ReadCaller;
import io.rialto.node.ingress.reads.ReadThreads;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.ApiKey;
import io.rialto.node.machine.chassis.LogIn;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.access.ApiKeysGrpc;
import io.rialto.proto.access.CreateKeyRequest;
import io.rialto.proto.access.KeyReply;
import io.rialto.proto.access.ListKeysReply;
import io.rialto.proto.access.ListKeysRequest;
import io.rialto.proto.access.RevokeKeyRequest;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.trading.ResultCode;
import java.util.regex.Pattern;

/** Creates, lists and revokes API keys. Only the hash of a secret goes into the log. */
public final class ApiKeyService extends ApiKeysGrpc.ApiKeysImplBase {
  /** The name of an API key. */
  private static final int API_KEY_NAME_LENGTH_MAX = 64;

  /** Safe in a URL's path, on a command line and in the access log. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

  private static final KeyReply KIND = KeyReply.getDefaultInstance();

  private final ReplicatedMachine machine;
  private final AccessOperations operations;
  private final Reads reads;
  private final ReadThreads readThreads;

  public ApiKeyService(
      ReplicatedMachine machine,
      AccessOperations operations,
      Reads reads,
      ReadThreads readThreads) {
    this.machine = machine;
    this.operations = operations;
    this.reads = reads;
    this.readThreads = readThreads;
  }

  @Override
  public void createKey(CreateKeyRequest request, StreamObserver<KeyReply> out) {
    Identity identity = Authentication.identity();
    String user = identity.caller().user();
    ApiKey key = new ApiKey(request.getName(), request.getScope().equals(ApiKey.TRADE));
    Refusal refusal =
        key.scope().equals(request.getScope())
            ? toChange(identity, user, key.name())
            : Refusal.invalid("scope must be read or trade");
    if (refusal != null) {
      AccessOperations.refuse(out, KIND, refusal);
      return;
    }
    byte[] secret = Token.newSecret();
    operations.submit(
        Authentication.caller(),
        operation ->
            operation
                .getLogInBuilder()
                .setUser(user)
                .setSecret(Token.sha256(secret))
                .setKeyName(key.name())
                .setKeyMayTrade(key.mayTrade()),
        out,
        KIND,
        result -> created(result, user, key, secret));
  }

  private KeyReply created(Result result, String user, ApiKey key, byte[] secret) {
    KeyReply.Builder reply = reply(result);
    if (reply.getCode() == ResultCode.OK) {
      long life = machine.standing().clusterLife();
      long nowMillis = result.reply().logTimeMillis();
      reply
          .setSecret(new Token(life, reply.getLogIndex(), ByteString.copyFrom(secret), user).text())
          .setKey(message(key, nowMillis, nowMillis));
    }
    return reply.build();
  }

  @Override
  public void revokeKey(RevokeKeyRequest request, StreamObserver<KeyReply> out) {
    Identity identity = Authentication.identity();
    String user = owner(identity, request.getUser());
    Refusal refusal = toChange(identity, user, request.getName());
    if (refusal != null) {
      AccessOperations.refuse(out, KIND, refusal);
      return;
    }
    operations.submit(
        Authentication.caller(),
        operation -> operation.getLogOutBuilder().setUser(user).setKeyName(request.getName()),
        out,
        KIND,
        result -> reply(result).build());
  }

  @Override
  public void listKeys(ListKeysRequest request, StreamObserver<ListKeysReply> out) {
    Identity identity = Authentication.identity();
    String user = owner(identity, request.getUser());
    readThreads
        .point(
            ReadCaller.current(),
            reads.whenCurrent(),
            () -> AccessOperations.answer(out, list(identity, user)))
        .exceptionally(
            failure -> {
              AccessOperations.fail(out, ListKeysReply.getDefaultInstance(), failure);
              return null;
            });
  }

  private ListKeysReply list(Identity identity, String owner) {
    try (StateView view = machine.view()) {
      Reads.require(toManage(identity.in(view), owner));
      User user = AccessReader.user(view, owner);
      ListKeysReply.Builder reply = ListKeysReply.newBuilder();
      if (user == null) {
        return reply
            .setCode(ResultCode.UNKNOWN_USER)
            .setMessage("there is no user " + owner)
            .build();
      }
      AccessReader.apiKeys(view, user, view.applied().logTimeMillis())
          .forEach(key -> reply.addKeys(message(key)));
      return reply.build();
    }
  }

  private static String owner(Identity identity, String named) {
    return named.isEmpty() ? identity.caller().user() : named;
  }

  private static Refusal toManage(Identity identity, String user) {
    if (user.isEmpty()) {
      return Refusal.notLoggedIn(
          "API keys are for clusters with authentication, and belong to a user");
    }
    if (identity.refusal() != null || user.equals(identity.caller().user())) {
      return identity.refusal();
    }
    return identity.isAdministrator()
        ? CommandShape.checkUser(user).map(Refusal::invalid).orElse(null)
        : Refusal.denied("only administrators may manage another user's API keys");
  }

  private Refusal toChange(Identity identity, String user, String name) {
    if (name.length() > API_KEY_NAME_LENGTH_MAX || !NAME.matcher(name).matches()) {
      return Refusal.invalid(
          "a key's name has 1 to "
              + API_KEY_NAME_LENGTH_MAX
              + " ASCII letters, digits, '.', '_' or '-', and starts with a letter or digit");
    }
    return toManage(identity, user);
  }

  private static KeyReply.Builder reply(Result result) {
    return Replies.marked(KeyReply.newBuilder(), result.reply().outcome(), result.reply().message())
        .setReason(result.reply().body() instanceof ApiKey.Rejection reason ? reason.name() : "")
        .setLogIndex(result.reply().index());
  }

  static io.rialto.proto.access.ApiKey message(LogIn stored) {
    return message(stored.key(), stored.madeMillis(), stored.usedMillis());
  }

  private static io.rialto.proto.access.ApiKey message(
      ApiKey key, long madeMillis, long usedMillis) {
    return io.rialto.proto.access.ApiKey.newBuilder()
        .setName(key.name())
        .setScope(key.scope())
        .setCreatedMillis(madeMillis)
        .setLastUsedMillis(usedMillis)
        .build();
  }
}
