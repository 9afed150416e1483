package io.rialto.node.access.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Passwords;
import io.rialto.node.access.Token;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.User;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.transport.Transport;
import io.rialto.proto.access.AccessEvent;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.CertificateRequest;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.ListTiersRequest;
import io.rialto.proto.access.ListUsersRequest;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.access.LogOutRequest;
import io.rialto.proto.access.MakeCodeReply;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.ReadLogRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.SetAccessRequest;
import io.rialto.proto.access.SetPasswordRequest;
import io.rialto.proto.access.SignUpRequest;
import io.rialto.proto.access.TierLimits;
import io.rialto.proto.access.UserEntry;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.access.WhoAmIRequest;
import io.rialto.proto.log.Close;
import io.rialto.proto.log.LogIn;
import io.rialto.proto.log.LogOut;
import io.rialto.proto.log.PutUser;
import io.rialto.proto.log.SetAccess;
import io.rialto.proto.log.SetCode;
import io.rialto.proto.log.SetPassword;
import io.rialto.proto.log.SignUp;
import io.rialto.proto.shape.CommandShape;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Users and their log-ins, as access.proto has them. Salts, hashes and secrets are made here; what
 * follows from them goes into the log, and is decided there.
 */
public final class AccessService extends AccessGrpc.AccessImplBase {

  private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);
  private static final long LOG_IN_MILLIS = 12 * HOUR_MILLIS;
  private static final long REMEMBERED_MILLIS = 30 * 24 * HOUR_MILLIS;
  private static final AccessReply KIND = AccessReply.getDefaultInstance();

  private final ReplicatedMachine machine;
  private final Transport transport;
  private final Passwords passwords;
  private final CredentialVerifier credentials;
  private final AccessOperations orders;
  private final AccessReads reads;
  private final LogInCounts logIns;

  public AccessService(
      ReplicatedMachine machine,
      Transport transport,
      Passwords passwords,
      CredentialVerifier credentials,
      AccessOperations orders,
      AccessReads reads,
      LogInCounts logIns) {
    this.machine = machine;
    this.transport = transport;
    this.passwords = passwords;
    this.credentials = credentials;
    this.orders = orders;
    this.reads = reads;
    this.logIns = logIns;
  }

  // Log-ins.

  @Override
  public void logIn(LogInRequest request, StreamObserver<LogInReply> out) {
    String name = request.getUser();
    Optional<String> fault = CommandShape.checkUser(name);
    if (fault.isPresent()) {
      AccessOperations.refuse(out, LogInReply.getDefaultInstance(), Refusal.invalid(fault.get()));
      return;
    }
    logIn(
        credentials.byPassword(name, request.getPassword(), Authentication.origin().address()),
        request.getRemember(),
        "",
        out);
  }

  @Override
  public void logInWithCertificate(CertificateRequest request, StreamObserver<LogInReply> out) {
    logIn(
        credentials.byCertificate(Authentication.origin().client()),
        request.getRemember(),
        "",
        out);
  }

  /** For the hash of a link's secret. */
  void logInWithLink(String link, StreamObserver<LogInReply> out) {
    logIn(credentials.byLink(link), true, link, out);
  }

  private void logIn(
      CompletableFuture<User> proven,
      boolean remember,
      String link,
      StreamObserver<LogInReply> out) {
    Caller caller = Authentication.caller();
    then(
        proven.whenComplete((user, failure) -> count(failure)),
        out,
        LogInReply.getDefaultInstance(),
        user -> {
          byte[] secret = Token.newSecret();
          long lifeMillis = remember ? REMEMBERED_MILLIS : LOG_IN_MILLIS;
          LogIn order =
              LogIn.newBuilder()
                  .setUser(user.id())
                  .setUserVersion(user.version())
                  .setSecret(Token.sha256(secret))
                  .setLifeMillis(lifeMillis)
                  .setLink(link)
                  .build();
          orders.submit(
              caller,
              operation -> operation.setLogIn(order),
              out,
              LogInReply.getDefaultInstance(),
              result ->
                  !link.isEmpty() && result.reply().outcome() == Outcome.NOT_LOGGED_IN
                      ? Replies.refused(LogInReply.getDefaultInstance(), Refusal.wrongLink())
                      : reply(result, secret, user, lifeMillis));
        });
  }

  /**
   * A caller that is sent on to the leader, finds the node busy or hangs up has not been judged.
   */
  private void count(Throwable failure) {
    Refusal refusal = failure == null ? null : Failures.refusal(failure);
    if (failure == null || (refusal != null && refusal.blamesCredentials())) {
      logIns.tried(failure == null);
    }
  }

  /** A wrong old password or code is a guess like any other. */
  private void countRefusal(Throwable failure) {
    if (failure != null) {
      count(failure);
    }
  }

  private LogInReply reply(Result result, byte[] secret, User user, long lifeMillis) {
    LogInReply.Builder reply =
        Replies.marked(LogInReply.newBuilder(), result.reply().outcome(), result.reply().message());
    if (reply.getCodeValue() == 0) {
      long life = machine.standing().clusterLife();
      reply
          .setToken(
              new Token(life, result.reply().index(), ByteString.copyFrom(secret), user.id())
                  .text())
          .setUser(user.id())
          .setRole(Role.forNumber(user.role().number()))
          .setEndMillis(result.reply().logTimeMillis() + lifeMillis);
    }
    return reply.build();
  }

  @Override
  public void logOut(LogOutRequest request, StreamObserver<AccessReply> out) {
    Token token = Authentication.identity().token();
    if (token == null) {
      AccessOperations.refuse(out, KIND, Refusal.invalid("you are not logged in"));
      return;
    }
    LogOut order = LogOut.newBuilder().setUser(token.user()).setSecret(token.secretHash()).build();
    orders.submit(Authentication.caller(), operation -> operation.setLogOut(order), out);
  }

  // Passwords.

  @Override
  public void signUp(SignUpRequest request, StreamObserver<AccessReply> out) {
    Caller caller = Authentication.caller();
    withNewPassword(
        request.getUser(),
        request.getPassword(),
        out,
        hashed -> {
          ReservedNames.requireFree(machine, request.getUser());
          SignUp order = SignUp.newBuilder().setUser(request.getUser()).setPassword(hashed).build();
          orders.submit(caller, operation -> operation.setSignUp(order), out);
        });
  }

  @Override
  public void setPassword(SetPasswordRequest request, StreamObserver<AccessReply> out) {
    Caller caller = Authentication.caller();
    String name = request.getUser();
    String address = Authentication.origin().address();
    if (isRefused(name, request.getNewPassword(), out)) {
      return;
    }
    boolean isByCode = !request.getCode().isEmpty();
    CompletableFuture<User> proven =
        isByCode
            ? credentials.byCode(name, request.getCode(), address)
            : credentials.byPassword(name, request.getOldPassword(), address);
    then(
        proven
            .whenComplete((user, failure) -> countRefusal(failure))
            .thenCompose(
                user ->
                    passwords
                        .hash(request.getNewPassword())
                        .thenApply(
                            hashed ->
                                SetPassword.newBuilder()
                                    .setUser(user.id())
                                    .setUserVersion(user.version())
                                    .setPassword(hashed)
                                    .setCard(isByCode && user.isCodeACard() ? user.code() : "")
                                    .build())),
        out,
        KIND,
        order -> orders.submit(caller, operation -> operation.setSetPassword(order), out));
  }

  private void withNewPassword(
      String name, String password, StreamObserver<AccessReply> out, Consumer<String> hashed) {
    if (!isRefused(name, password, out)) {
      then(passwords.hash(password), out, KIND, hashed);
    }
  }

  private boolean isRefused(String name, String password, StreamObserver<AccessReply> out) {
    Optional<String> fault = NameAdvice.check(name).or(() -> passwords.fault(password));
    fault.ifPresent(words -> AccessOperations.refuse(out, KIND, Refusal.invalid(words)));
    return fault.isPresent();
  }

  static <T, R extends Message> void then(
      CompletableFuture<T> found, StreamObserver<R> out, R kind, Consumer<T> goOn) {
    // Whatever goes wrong on the way: who asks has an answer.
    found
        .thenAccept(goOn)
        .exceptionally(
            failure -> {
              AccessOperations.fail(out, kind, failure);
              return null;
            });
  }

  // For administrators.

  @Override
  public void putUser(PutUserRequest request, StreamObserver<AccessReply> out) {
    Optional<String> fault = NameAdvice.check(request.getUser());
    if (fault.isPresent() || request.getRole() == Role.UNRECOGNIZED) {
      AccessOperations.refuse(out, KIND, Refusal.invalid(fault.orElse("there is no such role")));
      return;
    }
    PutUser.Builder order =
        PutUser.newBuilder()
            .setUser(request.getUser())
            .setIsNew(request.getIsNew())
            .setRole(request.getRoleValue());
    if (request.hasIsPremium()) {
      order.setIsPremium(request.getIsPremium());
    }
    if (request.hasIsDisabled()) {
      order.setIsDisabled(request.getIsDisabled());
    }
    orders.submit(Authentication.caller(), operation -> operation.setPutUser(order), out);
  }

  @Override
  public void makeCode(MakeCodeRequest request, StreamObserver<MakeCodeReply> out) {
    Optional<String> fault = CommandShape.checkUser(request.getUser());
    if (fault.isPresent()) {
      AccessOperations.refuse(
          out, MakeCodeReply.getDefaultInstance(), Refusal.invalid(fault.get()));
      return;
    }
    String code = passwords.newCode();
    SetCode order =
        SetCode.newBuilder()
            .setUser(request.getUser())
            .setCode(Passwords.hashOfCode(code))
            .setLifeMillis(HOUR_MILLIS)
            .build();
    orders.submit(
        Authentication.caller(),
        operation -> operation.setSetCode(order),
        out,
        MakeCodeReply.getDefaultInstance(),
        result -> {
          MakeCodeReply.Builder reply =
              Replies.marked(
                  MakeCodeReply.newBuilder(), result.reply().outcome(), result.reply().message());
          return (reply.getCodeValue() == 0 ? reply.setPasswordCode(code) : reply).build();
        });
  }

  @Override
  public void close(CloseRequest request, StreamObserver<AccessReply> out) {
    Caller caller = Authentication.caller();
    if (isOverheard(out)) {
      return;
    }
    withNewPassword(
        request.getUser(),
        request.getPassword(),
        out,
        hashed -> {
          Close order = Close.newBuilder().setUser(request.getUser()).setPassword(hashed).build();
          orders.submit(caller, operation -> operation.setClose(order), out, advice());
        });
  }

  @Override
  public void setAccess(SetAccessRequest request, StreamObserver<AccessReply> out) {
    if (request.getIsClosed() && isOverheard(out)) {
      return;
    }
    SetAccess order =
        SetAccess.newBuilder()
            .setIsClosed(request.getIsClosed())
            .setAllowsSignUp(request.getAllowsSignUp())
            .build();
    orders.submit(Authentication.caller(), operation -> operation.setSetAccess(order), out);
  }

  /** A closed cluster whose passwords everybody on the way can read would only look safe. */
  private boolean isOverheard(StreamObserver<AccessReply> out) {
    if (!transport.isPrivate()) {
      AccessOperations.refuse(
          out,
          KIND,
          Refusal.invalid(
              "the nodes run without TLS beyond loopback, so passwords could be read: give the"
                  + " nodes certificates first (--tls)"));
    }
    return !transport.isPrivate();
  }

  private String advice() {
    return transport.certificates().isPresent()
        ? ""
        : "the nodes run without TLS: keep them on loopback, or give them certificates";
  }

  @Override
  public void setTier(TierLimits request, StreamObserver<AccessReply> out) {
    boolean isSound =
        LongStream.of(
                request.getHistoryMillis(),
                request.getCommandsPerSecond(),
                request.getBurst(),
                request.getQuotesPerMinute())
            .allMatch(limit -> limit >= 0);
    if (!isSound) {
      AccessOperations.refuse(out, KIND, Refusal.invalid("a limit is 0 for none, or more"));
      return;
    }
    TierLimits order =
        request.toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance()).build();
    orders.submit(Authentication.caller(), operation -> operation.setSetTier(order), out);
  }

  // What is read.

  @Override
  public void listTiers(ListTiersRequest request, StreamObserver<TierLimits> out) {
    reads.tiers(out);
  }

  @Override
  public void listUsers(ListUsersRequest request, StreamObserver<UserEntry> out) {
    reads.users(out);
  }

  @Override
  public void readLog(ReadLogRequest request, StreamObserver<AccessEvent> out) {
    reads.events(request.getLatest(), out);
  }

  @Override
  public void whoAmI(WhoAmIRequest request, StreamObserver<WhoAmIReply> out) {
    AccessOperations.answer(out, reads.whoAmI());
  }
}
