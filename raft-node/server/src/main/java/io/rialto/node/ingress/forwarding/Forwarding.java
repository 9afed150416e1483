package io.rialto.node.ingress.forwarding;

import io.grpc.CallOptions;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.rialto.node.cluster.peers.ForwardingChannels;
import io.rialto.node.cluster.peers.NodeConnections;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.auth.ChangeHeaders;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.ingress.call.Policy.Route;
import io.rialto.node.raft.Leadership;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.transport.Origin;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.Leader;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.SummariesRequest;
import io.rialto.proto.trading.SummaryRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Lets a follower take any trading call: it passes the call on to the leader and says so in the
 * response headers. A call is passed on once at most, and refused at once if too many are. What a
 * follower may answer itself stays here: dumps, watching, and reads that ask for a state that it
 * has or is about to have. A read replica keeps linearizable reads too. Without a known leader the
 * service answers with NOT_LEADER itself.
 */
public final class Forwarding {

  /** On a call that a follower passes on: the follower's id. Such a call is not passed on again. */
  static final Metadata.Key<String> FORWARDED = key("rialto-forwarded");

  /** On its answer: the follower's id, and the endpoint of the leader that answered. */
  static final Metadata.Key<String> FORWARDED_BY = key("rialto-forwarded-by");

  public static final Metadata.Key<String> LEADER = key("rialto-leader");

  private static final Refusal LOST = Refusal.unknown("the leader was lost before it answered");
  private static final Refusal READ_LOST =
      Refusal.unavailable("the leader was lost before it answered");

  private final Leaders leaders;
  private final NodeConnections connections;
  private final Map<ForwardedCall<?, ?>, String> streams = new ConcurrentHashMap<>();

  public Forwarding(Leaders leaders, NodeConnections connections) {
    this.leaders = leaders;
    this.connections = connections;
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  /** Starts the call {@code here}, or forwards it. */
  public <Q, R> ServerCall.Listener<Q> route(
      Route route, ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> here) {
    boolean mayForward =
        (route == Route.LEADER || route == Route.BY_CONSISTENCY) && !headers.containsKey(FORWARDED);
    if (!mayForward || leaders.elsewhere().isEmpty()) {
      return here.startCall(call, headers);
    }
    return route == Route.BY_CONSISTENCY
        ? new DecideByRequest<>(call, headers, here)
        : forward(call, headers, here, LOST, false);
  }

  /**
   * @param whenLost the answer if the leader is lost before it gives one
   * @param mayWait whether it counts as a stream, so that such calls leave room for commands
   */
  private <Q, R> ServerCall.Listener<Q> forward(
      ServerCall<Q, R> call,
      Metadata headers,
      ServerCallHandler<Q, R> here,
      Refusal whenLost,
      boolean mayWait) {
    Optional<Leader> leader = leaders.elsewhere();
    if (leader.isEmpty()) {
      return here.startCall(call, headers);
    }
    Metadata toLeader = new Metadata();
    toLeader.put(FORWARDED, leaders.nodeId());
    Origin origin = Origin.of(call);
    toLeader.put(Authentication.FROM, origin.address());
    if (origin.isStranger()) {
      toLeader.put(Authentication.STRANGER, "true");
    }
    String logIn = headers.get(Authentication.AUTHORIZATION);
    if (logIn != null) {
      toLeader.put(Authentication.AUTHORIZATION, logIn);
    }
    toLeader.merge(headers, ChangeHeaders.KEYS);
    Metadata toCaller = new Metadata();
    toCaller.put(FORWARDED_BY, leaders.nodeId());
    toCaller.put(LEADER, leader.get().getEndpoint());
    MethodDescriptor<Q, R> method = call.getMethodDescriptor();
    boolean isStream = !method.getType().clientSendsOneMessage();
    Optional<ForwardingChannels.Place> free =
        connections.linesTo(leader.get()).take(isStream || mayWait);
    if (free.isEmpty()) {
      return refuse(call, toCaller);
    }
    ForwardingChannels.Place place = free.get();
    List<ForwardedCall<Q, R>> made = new ArrayList<>(1);
    ForwardedCall<Q, R> forwarded =
        new ForwardedCall<>(
            call,
            place.channel().newCall(method, CallOptions.DEFAULT),
            toCaller,
            replyWhenLost(method, whenLost),
            () -> {
              place.leave();
              made.forEach(streams::remove);
            });
    made.add(forwarded);
    if (isStream) {
      streams.put(forwarded, leader.get().getNodeId());
    }
    return forwarded.start(toLeader);
  }

  /** Nothing has happened: the caller may come again, or go to the leader itself. */
  private static <Q, R> ServerCall.Listener<Q> refuse(ServerCall<Q, R> call, Metadata toCaller) {
    Refusal refusal = Refusal.overloaded("too many calls are being passed on to the leader");
    Optional<R> answer = Failures.answer(call.getMethodDescriptor(), refusal);
    if (answer.isPresent()) {
      call.sendHeaders(toCaller);
      call.sendMessage(answer.get());
      call.close(Status.OK, new Metadata());
    } else {
      call.close(Failures.status(refusal), toCaller);
    }
    return new ServerCall.Listener<>() {};
  }

  private static <R> Function<Status, Optional<R>> replyWhenLost(
      MethodDescriptor<?, R> method, Refusal whenLost) {
    return status ->
        status.getCode() == Status.Code.UNAVAILABLE
            ? Failures.answer(method, whenLost)
            : Optional.empty();
  }

  /**
   * Ends the streams that go to a node which leads no more, so that their clients look for the new
   * leader. While none is known the old one's answers still count.
   */
  public void leadershipChanged(Leadership now) {
    if (now.leaderId() == null) {
      return;
    }
    streams.forEach(
        (stream, leaderId) -> {
          if (!leaderId.equals(now.leaderId())) {
            stream.abandon(
                Status.UNAVAILABLE.withDescription("the leader is now " + now.leaderId()));
          }
        });
  }

  /** Which of a node's calls are passed on is known only when the request has been read. */
  private final class DecideByRequest<Q, R> extends ForwardingServerCallListener<Q> {
    private final ServerCall<Q, R> call;
    private final Metadata headers;
    private final ServerCallHandler<Q, R> here;
    private ServerCall.Listener<Q> chosen;

    DecideByRequest(ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> here) {
      this.call = call;
      this.headers = headers;
      this.here = here;
      call.request(2);
    }

    @Override
    protected ServerCall.Listener<Q> delegate() {
      return chosen == null ? UNDECIDED.cast() : chosen;
    }

    @Override
    public void onMessage(Q request) {
      if (chosen == null) {
        chosen =
            isForThisNode(request)
                ? here.startCall(call, headers)
                : forward(
                    call,
                    headers,
                    here,
                    READ_LOST,
                    request instanceof QueryRequest query && query.getWaitMillis() != 0);
        if (call.isReady()) {
          chosen.onReady();
        }
      }
      chosen.onMessage(request);
    }
  }

  private boolean isForThisNode(Object request) {
    if (request instanceof SummaryRequest summary) {
      return isForThisNode(summary.getConsistency(), summary.getMinLogIndex());
    }
    if (request instanceof QueryRequest query) {
      return isForThisNode(query.getConsistency(), query.getMinLogIndex());
    }
    return request instanceof SummariesRequest summaries
        && isForThisNode(summaries.getConsistency(), summaries.getMinLogIndex());
  }

  private boolean isForThisNode(Consistency consistency, long minLogIndex) {
    return switch (consistency) {
      // A caller whom this node would refuse may be one that the leader knows better.
      case STRICT -> leaders.readsBehindLeader() && Authentication.identity().refusal() == null;
      case SESSION -> leaders.hasReceived(minLogIndex);
      case STALE, UNRECOGNIZED -> true;
    };
  }

  /** Listens to a call about which nothing is decided yet. */
  private static final class Undecided<Q> extends ServerCall.Listener<Q> {
    @SuppressWarnings("unchecked")
    <T> ServerCall.Listener<T> cast() {
      return (ServerCall.Listener<T>) this;
    }
  }

  private static final Undecided<Object> UNDECIDED = new Undecided<>();
}
