package io.rialto.node.ingress.auth;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.rialto.node.access.Identity;
import io.rialto.node.access.Token;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.ingress.call.Policy.Route;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.transport.Origin;
import io.rialto.node.transport.Transport;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.shape.SecretText;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds out who makes a call, by the log-in that it carries. A log-in that this node has not
 * applied yet is waited for; one that does not count is refused here, in words. A caller without
 * one is an administrator only if this node has proof that authentication is disabled, and if the
 * caller is no {@linkplain Origin#isStranger stranger}.
 */
public final class Authentication {

  public static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /** On a forwarded call: the address from which it came to the follower. */
  public static final Metadata.Key<String> FROM =
      Metadata.Key.of("rialto-from", Metadata.ASCII_STRING_MARSHALLER);

  /**
   * On a forwarded call of a stranger, whom the follower's own certificate would otherwise cover.
   * It only takes rights away, so it is believed of anybody.
   */
  public static final Metadata.Key<String> STRANGER =
      Metadata.Key.of("rialto-stranger", Metadata.ASCII_STRING_MARSHALLER);

  private static final String SCHEME = "Bearer ";
  private static final Refusal NOT_HEARD_OF =
      Refusal.unavailable("this node has not heard of that login yet");
  private static final Context.Key<Identity> IDENTITY =
      Context.keyWithDefault("rialto-identity", Identity.UNKNOWN);
  private static final Context.Key<Origin> ORIGIN = Context.key("rialto-origin");
  private static final Context.Key<SocketAddress> CONNECTION = Context.key("rialto-connection");

  private final ReplicatedMachine machine;
  private final Transport transport;
  private final LoginActivityRecorder notes;
  private final Refusals refusals;
  private final Executor callThreads;
  private final Semaphore waiting = new Semaphore(IngressLimits.READS_WAITING_MAX);

  /**
   * @param callThreads on which calls begin whose log-in had to be waited for
   */
  public Authentication(
      ReplicatedMachine machine,
      Transport transport,
      LoginActivityRecorder notes,
      Refusals refusals,
      Executor callThreads) {
    this.refusals = refusals;
    this.machine = machine;
    this.transport = transport;
    this.notes = notes;
    this.callThreads = callThreads;
  }

  /** Who makes the call that this thread begins to answer. */
  public static Identity identity() {
    return IDENTITY.get();
  }

  public static Caller caller() {
    return identity().caller().in(ChangeHeaders.attempt());
  }

  /** Where that call comes from, also if another node has passed it on. */
  public static Origin origin() {
    return ORIGIN.get();
  }

  /**
   * Tells that call's caller from others: by the user, or by the connection while authentication is
   * disabled. A stranger is known by address, so that more connections earn no more turns. No
   * user's name holds a blank.
   */
  public static String callerName() {
    Identity identity = identity();
    if (identity.loggedIn() != null) {
      return identity.caller().user();
    }
    // A follower forwards the calls of many addresses on one connection.
    String address = "address " + (origin() == null ? "" : origin().address());
    return identity.refusal() == null ? address + " on " + CONNECTION.get() : address;
  }

  /** Starts the call with {@code next}, now or later, unless its token is refused. */
  public <Q, R> ServerCall.Listener<Q> authenticate(
      Route route, ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    String given = headers.get(AUTHORIZATION);
    // Asked before the state is viewed, which is then at least as new.
    boolean hasCaughtUp = machine.hasCaughtUp();
    if (given == null) {
      return hasCaughtUp || !route.mayBeStale() || machine.leadership().leaderId() != null
          ? decide(null, hasCaughtUp, call, headers, next)
          : defer(
              machine::logShowsOpen,
              call,
              (isOpen, failure) -> decide(null, failure == null && isOpen, call, headers, next));
    }
    // HTTP's schemes are case-insensitive.
    boolean hasScheme = given.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    String text = hasScheme ? given.substring(SCHEME.length()) : given;
    if (hasScheme && text.equals(SecretText.NO_LOGIN)) {
      return refusals.refuse(call, Identity.NEEDS_LOGIN);
    }
    Token token;
    try {
      token = Token.parse(text);
    } catch (IllegalArgumentException e) {
      return refusals.refuse(
          call, Refusal.notLoggedIn("the token is malformed: " + e.getMessage()));
    }
    if (isApplied(token)) {
      return decide(token, hasCaughtUp, call, headers, next);
    }
    if (machine.leadership().leading()) {
      // A leader has applied every login, so made-up tokens get no place to wait in.
      return refusals.refuse(call, NOT_HEARD_OF);
    }
    return defer(
        () -> machine.whenApplied(token.logIndex()),
        call,
        (applied, failure) ->
            failure == null
                ? decide(token, hasCaughtUp, call, headers, next)
                : refusals.refuse(call, NOT_HEARD_OF));
  }

  private <T, Q, R> ServerCall.Listener<Q> defer(
      Supplier<CompletableFuture<T>> wait,
      ServerCall<Q, R> call,
      BiFunction<T, Throwable, ServerCall.Listener<Q>> then) {
    if (!waiting.tryAcquire()) {
      return refusals.refuse(
          call, Refusal.overloaded("too many calls are waiting for authentication on this node"));
    }
    Deferred<Q> deferred = new Deferred<>();
    wait.get()
        .orTimeout(IngressLimits.READ_WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .whenCompleteAsync(
            (value, failure) -> {
              waiting.release();
              deferred.begin(() -> then.apply(value, failure));
            },
            Context.current().fixedContextExecutor(callThreads));
    return deferred;
  }

  /** One of another life of the cluster never will be, and can be judged as well. */
  private boolean isApplied(Token token) {
    try (StateView view = machine.briefView()) {
      return ClusterLife.idIn(view) != token.life() || token.logIndex() <= view.applied().index();
    } catch (NotOpenException starting) {
      return true;
    }
  }

  private static boolean includes(StateView view, Token token) {
    return ClusterLife.idIn(view) == token.life() && token.logIndex() <= view.applied().index();
  }

  /**
   * Whoever shows a token that does not count is told so; who shows none may ask some things.
   *
   * @param isStateBelieved whether the state is proof that authentication is disabled, or that a
   *     token is of another cluster incarnation; one that is being replayed may precede either
   */
  private <Q, R> ServerCall.Listener<Q> decide(
      Token token,
      boolean isStateBelieved,
      ServerCall<Q, R> call,
      Metadata headers,
      ServerCallHandler<Q, R> next) {
    boolean isStranger = Origin.of(call).isStranger() || headers.containsKey(STRANGER);
    Identity identity;
    try (StateView view = machine.briefView()) {
      if (!isStateBelieved && token != null && !includes(view, token)) {
        return refusals.refuse(call, NOT_HEARD_OF);
      }
      identity =
          !isStateBelieved && token == null && !AccessReader.state(view).isClosed()
              ? Identity.unknown(isStranger)
              : Identity.in(view, token, isStranger);
      noteUse(identity, view);
    } catch (NotOpenException starting) {
      if (token != null || isAboutUsers(call)) {
        return refusals.refuse(call, Refusal.unavailable(starting.getMessage()));
      }
      identity = Identity.unknown(isStranger);
    }
    if (token != null && identity.refusal() != null && !isForEverybody(call)) {
      return refusals.refuse(call, identity.refusal());
    }
    return Contexts.interceptCall(
        Context.current()
            .withValues(
                IDENTITY,
                identity,
                ORIGIN,
                origin(call, headers),
                CONNECTION,
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)),
        call,
        headers,
        next);
  }

  private void noteUse(Identity identity, StateView view) {
    if (identity.loggedIn() != null
        && identity.loggedIn().logIn().isUseWorthNoting(view.applied().logTimeMillis())) {
      notes.used(identity.token());
    }
  }

  /**
   * Returns who shows a token, or "" for none, if this node leads and accepts it. Otherwise {@link
   * #authenticate} has to wait, or to say why not.
   */
  public Optional<Identity> acceptedAtLeader(String token, Origin origin) {
    if (!machine.leadership().leading() || !machine.hasCaughtUp()) {
      return Optional.empty();
    }
    try (StateView view = machine.briefView()) {
      Identity identity =
          Identity.in(view, token.isEmpty() ? null : Token.parse(token), origin.isStranger());
      noteUse(identity, view);
      return identity.refusal() == null ? Optional.of(identity) : Optional.empty();
    } catch (IllegalArgumentException | NotOpenException refusedThere) {
      return Optional.empty();
    }
  }

  private static boolean isAboutUsers(ServerCall<?, ?> call) {
    return AccessGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName());
  }

  /** Who asks who it is may well be nobody any more. */
  private static boolean isForEverybody(ServerCall<?, ?> call) {
    return call.getMethodDescriptor()
        .getFullMethodName()
        .equals(AccessGrpc.getWhoAmIMethod().getFullMethodName());
  }

  /**
   * A node says for whom it passes a call on; what that caller's connection has shown it cannot.
   */
  private Origin origin(ServerCall<?, ?> call, Metadata headers) {
    Origin origin = Origin.of(call);
    String from = headers.get(FROM);
    return from != null && transport.mayBeNode(origin) ? new Origin(from, false, "") : origin;
  }

  /** Keeps what a caller does until it is known who it is. */
  private static final class Deferred<Q> extends ServerCall.Listener<Q> {
    private final List<Consumer<ServerCall.Listener<Q>>> events = new ArrayList<>();
    private ServerCall.Listener<Q> begun;

    synchronized void begin(Supplier<ServerCall.Listener<Q>> start) {
      begun = start.get();
      events.forEach(event -> event.accept(begun));
      events.clear();
    }

    private synchronized void tell(Consumer<ServerCall.Listener<Q>> event) {
      if (begun == null) {
        events.add(event);
      } else {
        event.accept(begun);
      }
    }

    @Override
    public void onMessage(Q message) {
      tell(listener -> listener.onMessage(message));
    }

    @Override
    public void onHalfClose() {
      tell(ServerCall.Listener::onHalfClose);
    }

    @Override
    public void onCancel() {
      tell(ServerCall.Listener::onCancel);
    }

    @Override
    public void onComplete() {
      tell(ServerCall.Listener::onComplete);
    }

    @Override
    public void onReady() {
      tell(ServerCall.Listener::onReady);
    }
  }
}
