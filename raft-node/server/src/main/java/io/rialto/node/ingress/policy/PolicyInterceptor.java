package io.rialto.node.ingress.policy;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.rialto.node.access.Identity;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.auth.ChangeHeaders;
import io.rialto.node.ingress.call.CallSlots;
import io.rialto.node.ingress.call.LargeReplies;
import io.rialto.node.ingress.call.Policy;
import io.rialto.node.ingress.call.Policy.Audience;
import io.rialto.node.ingress.call.Policy.Route;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.ingress.forwarding.Forwarding;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.transport.Origin;
import io.rialto.node.transport.Transport;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Enforces the {@link PolicyTable}. A call is authenticated, forwarded if another node answers it,
 * and then authorized and counted by the node that does: a follower may not know yet that
 * authentication was disabled.
 */
public final class PolicyInterceptor implements ServerInterceptor {
  /** Command streams of callers without rights that stay open to have each command refused. */
  static final int REFUSED_STREAMS_MAX = 64;

  private final Authentication authentication;
  private final Forwarding forwarding;
  private final Leaders leaders;
  private final Transport transport;
  private final Rights rights;
  private final Refusals refusals;
  private final Map<String, CallSlots> slots = new HashMap<>();
  private final CallSlots refusedStreams = new CallSlots(REFUSED_STREAMS_MAX, REFUSED_STREAMS_MAX);

  public PolicyInterceptor(
      Authentication authentication,
      Forwarding forwarding,
      Leaders leaders,
      Transport transport,
      Rights rights,
      Refusals refusals) {
    this.authentication = authentication;
    this.forwarding = forwarding;
    this.leaders = leaders;
    this.transport = transport;
    this.rights = rights;
    this.refusals = refusals;
    PolicyTable.rows()
        .forEach(
            (name, row) -> slots.put(name, new CallSlots(row.callsMax(), row.callsPerCallerMax())));
  }

  /** The service behind the policy; throws {@link IllegalStateException} if a method has no row. */
  public ServerServiceDefinition guard(BindableService service) {
    ServerServiceDefinition bound = service.bindService();
    return ServerInterceptors.intercept(
        ServerInterceptors.useMarshalledMessages(
            ServerInterceptors.intercept(
                bound, new ChangeHeaders(refusals), this, new LargeReplies(refusals)),
            new UnparsedMessages()),
        new MessageGuard(bound.getServiceDescriptor(), refusals));
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> service) {
    Policy policy = PolicyTable.of(call.getMethodDescriptor());
    Origin origin = Origin.of(call);
    if (policy.audience() == Audience.PUBLIC) {
      return serve(policy, origin.address(), call, headers, service);
    }
    if (policy.audience() == Audience.NODE) {
      return transport.mayBeNode(origin)
          ? serve(policy, null, call, headers, service)
          : refuseAsNoNode(call, origin);
    }
    Optional<Refusal> outdated =
        policy.route() == Route.LOCAL ? Optional.empty() : leaders.ifOutdated();
    if (outdated.isPresent()) {
      return refusals.refuse(call, outdated.get());
    }
    // Before the login is judged, which another cluster's data would reject for good.
    if (policy.route() == Route.REPLICA || policy.route() == Route.BY_CONSISTENCY) {
      Optional<Refusal> foreign = leaders.ifForeign();
      if (foreign.isPresent()) {
        return refusals.refuse(call, foreign.get());
      }
    }
    ServerCallHandler<Q, R> here = (same, its) -> authorize(policy, same, its, service);
    return authentication.authenticate(
        policy.route(),
        call,
        headers,
        (same, its) -> forwarding.route(policy.route(), same, its, here));
  }

  private <Q, R> ServerCall.Listener<Q> refuseAsNoNode(ServerCall<Q, R> call, Origin origin) {
    refusals.count(ResultCode.PERMISSION_DENIED);
    call.close(transport.notANode(origin), new Metadata());
    return new ServerCall.Listener<>() {};
  }

  /**
   * Authenticates and authorizes once for all Execute calls of a batch that show one token. Empty
   * if they are to be forwarded, delayed or refused, for which each must pass this interceptor.
   */
  public Optional<CommandPass> passOf(String token, ServerCall<?, ?> batch) {
    MethodDescriptor<?, ?> method = TradingGrpc.getExecuteMethod();
    return authentication
        .acceptedAtLeader(token, Origin.of(batch))
        .filter(identity -> refusal(PolicyTable.of(method), identity, method) == null)
        .map(
            identity ->
                new CommandPass(
                    identity,
                    callerOf(identity),
                    slots.get(method.getFullMethodName()),
                    batch,
                    refusals));
  }

  private Refusal refusal(Policy policy, Identity identity, MethodDescriptor<?, ?> method) {
    Refusal outOfScope = KeyScopes.refusal(identity, method);
    return outOfScope != null
        ? outOfScope
        : rights.toCall(policy.audience(), identity, method.getBareMethodName());
  }

  private <Q, R> ServerCall.Listener<Q> authorize(
      Policy policy, ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> service) {
    Identity identity = Authentication.identity();
    MethodDescriptor<Q, R> method = call.getMethodDescriptor();
    Refusal refusal = refusal(policy, identity, method);
    if (refusal == null) {
      return serve(policy, callerOf(identity), call, headers, service);
    }
    // A stream that just ends leaves its commands' outcomes unknown, so a few are let in to have
    // each command refused.
    Optional<Runnable> slot =
        is(method, TradingGrpc.getStreamMethod()) ? refusedStreams.take(null) : Optional.empty();
    if (slot.isPresent()) {
      return start(slot.get(), call, headers, service);
    }
    return refusals.refuse(
        call, policy.route() == Route.LEADER ? leaders.unlessLeading().orElse(refusal) : refusal);
  }

  private static boolean is(MethodDescriptor<?, ?> method, MethodDescriptor<?, ?> other) {
    return method.getFullMethodName().equals(other.getFullMethodName());
  }

  /** Whose share of the calls it is; null for an administrator. No user's name holds a blank. */
  private static String callerOf(Identity identity) {
    if (identity.refusal() != null) {
      return "address " + Authentication.origin().address();
    }
    return identity.isAdministrator() ? null : identity.caller().user();
  }

  private <Q, R> ServerCall.Listener<Q> serve(
      Policy policy,
      String caller,
      ServerCall<Q, R> call,
      Metadata headers,
      ServerCallHandler<Q, R> service) {
    MethodDescriptor<Q, R> method = call.getMethodDescriptor();
    Optional<Runnable> slot = slots.get(method.getFullMethodName()).take(caller);
    if (slot.isEmpty()) {
      return refusals.refuse(
          call,
          Refusal.overloaded(
              "too many %s calls at once: a node takes %d, and %d of one caller"
                  .formatted(
                      method.getBareMethodName(), policy.callsMax(), policy.callsPerCallerMax())));
    }
    return start(slot.get(), call, headers, service);
  }

  private <Q, R> ServerCall.Listener<Q> start(
      Runnable freeSlot, ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> service) {
    Identity identity = Authentication.identity();
    return new AdmittedCall<>(call, freeSlot, request -> rights.toRead(identity, request), refusals)
        .start(service, headers);
  }
}
