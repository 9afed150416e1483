package io.rialto.client.sdk;

import io.grpc.CallCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.CertificateRequest;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.access.LoginLinksGrpc;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Shows with each call who makes it. A client that knows a password or has a certificate logs in
 * with its first call, and again when a log-in has come of age or counts no more; calls wait for it
 * meanwhile. Loop thread only, unless said otherwise.
 */
final class Identity extends CallCredentials {

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /** These calls make the log-in that others show. */
  private static final Set<String> LOG_INS =
      Set.of(
          AccessGrpc.getLogInMethod().getFullMethodName(),
          LoginLinksGrpc.getUseLoginLinkMethod().getFullMethodName(),
          AccessGrpc.getLogInWithCertificateMethod().getFullMethodName());

  private final ClientOptions options;
  private final Wires wires;
  private final List<MetadataApplier> waiting = new ArrayList<>();

  /** Null while there is no log-in. */
  private String shown;

  private long madeNanos;
  private boolean underWay;

  /** Why the latest log-in was refused, and when; null if it was not. */
  private LogInReply refusal;

  private long refusedNanos;

  Identity(ClientOptions options, Wires wires) {
    this.options = options;
    this.wires = wires;
    String token = options.credentials().token();
    shown = token.isEmpty() ? null : token;
  }

  static Metadata header(String token) {
    Metadata header = new Metadata();
    header.put(AUTHORIZATION, "Bearer " + token);
    return header;
  }

  private boolean logsIn() {
    return !options.credentials().user().isEmpty();
  }

  /** Any thread; must not block. */
  @Override
  public void applyRequestMetadata(RequestInfo call, Executor executor, MetadataApplier applier) {
    if (LOG_INS.contains(call.getMethodDescriptor().getFullMethodName())) {
      applier.apply(new Metadata());
    } else {
      wires
          .loop()
          .execute(
              () ->
                  SentMark.cancellationOf(call.getCallOptions())
                      .ifPresentOrElse(applier::fail, () -> show(applier)));
    }
  }

  /** Empty for nobody; null if a login must be made first. */
  String token() {
    if (!logsIn()) {
      return options.credentials().token();
    }
    return millisOld() < ClientLimits.LOG_IN_MILLIS_MAX ? shown : null;
  }

  private void show(MetadataApplier applier) {
    String token = token();
    if (token != null) {
      applier.apply(header(token));
      return;
    }
    waiting.add(applier);
    if (!underWay) {
      underWay = true;
      logIn();
    }
  }

  private long millisOld() {
    return (wires.now() - madeNanos) / Wires.NANOS_PER_MILLI;
  }

  private void logIn() {
    Credentials who = options.credentials();
    if (who.password().isEmpty()) {
      wires.call(
          AccessGrpc.getLogInWithCertificateMethod(),
          CertificateRequest::getDefaultInstance,
          once(AccessGrpc.getLogInWithCertificateMethod()),
          options.deadlineNanos(),
          this::ended);
    } else {
      LogInRequest request =
          LogInRequest.newBuilder().setUser(who.user()).setPassword(who.password()).build();
      wires.call(
          AccessGrpc.getLogInMethod(),
          () -> request,
          once(AccessGrpc.getLogInMethod()),
          options.deadlineNanos(),
          this::ended);
    }
  }

  private RetryingCall.Reading<LogInReply> once(MethodDescriptor<?, LogInReply> method) {
    return ChangeCall.of(wires, method, ChangeCall.Id.draw(), Identity::note);
  }

  private static RetryingCall.RefusalNote note(LogInReply reply) {
    return new RetryingCall.RefusalNote(
        reply.getCodeValue(),
        reply.getMessage(),
        reply.getRetryAfterMillis(),
        reply.getLeader().getEndpoint());
  }

  private void ended(RetryingCall.Ending<LogInReply> ending) {
    underWay = false;
    refusal = null;
    if (!ending.settled()) {
      tell(applier -> applier.fail(Status.UNAVAILABLE.withDescription(ending.trouble())));
    } else if (ending.reply().getCode() == ResultCode.OK) {
      shown = ending.reply().getToken();
      madeNanos = wires.now();
      tell(applier -> applier.apply(header(shown)));
    } else {
      refusal = ending.reply();
      refusedNanos = wires.now();
      String why = refusal.getCode() + ": " + refusal.getMessage();
      tell(applier -> applier.fail(Status.UNAUTHENTICATED.withDescription(why)));
    }
  }

  private void tell(Consumer<MetadataApplier> news) {
    List<MetadataApplier> told = List.copyOf(waiting);
    waiting.clear();
    told.forEach(news);
  }

  /**
   * A call was told that its log-in does not count.
   *
   * @param begunNanos when the call began
   * @return whether another try may fare better: with a log-in that was made since, or one that is
   *     made for it
   */
  boolean renew(long begunNanos) {
    return renew(begunNanos, begunNanos);
  }

  /**
   * The same for a command on a stream, whose token can be much older than the command. A login
   * that was refused before the command was sent may be accepted by now.
   *
   * @param begunNanos when the stream began
   */
  boolean renew(long begunNanos, long sentNanos) {
    if (!logsIn() || (refusal != null && refusedNanos - sentNanos >= 0)) {
      return false;
    }
    if (shown == null || madeNanos - begunNanos > 0) {
      return true;
    }
    boolean isWorthIt = millisOld() > ClientLimits.LOG_IN_MILLIS_MIN;
    shown = isWorthIt ? null : shown;
    return isWorthIt;
  }
}
