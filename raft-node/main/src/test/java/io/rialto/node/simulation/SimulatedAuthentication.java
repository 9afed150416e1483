package io.rialto.node.simulation;

import io.grpc.Metadata;
import io.rialto.node.access.Identity;
import io.rialto.node.access.Token;
import io.rialto.node.ingress.auth.StreamLogin;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for the gRPC interceptor of one process of a node. The real {@link Identity} and {@link
 * StreamLogin} judge the tokens.
 */
final class SimulatedAuthentication {
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /**
   * What a node has decided about a call.
   *
   * @param token null for none
   * @param refusal null if the call goes on
   * @param knownIndex up to which the node has to know of revocations
   */
  record Admission(Token token, Caller caller, Refusal refusal, long knownIndex) {}

  private record Stream(Admission opened, StreamLogin login) {}

  private record Deferred(Token token, Runnable serve) {}

  private final World world;
  private final SimulatedNode node;
  private final List<Deferred> deferred = new ArrayList<>();

  /** By their headers, of which each call has its own. */
  private final IdentityHashMap<Metadata, Stream> streams = new IdentityHashMap<>();

  private final TreeMap<Long, Long> appliedIndexByNanos = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

  SimulatedAuthentication(World world, SimulatedNode node) {
    this.world = world;
    this.node = node;
    node.onApplied(
        result -> {
          appliedIndexByNanos.put(node.nanos(), result.index());
          release();
        });
  }

  /** Serves a request once the node has applied its login, or has waited for that in vain. */
  void whenKnown(Metadata headers, Runnable serve) {
    release();
    Token token = tokenOf(headers);
    if (token == null || isKnown(token)) {
      serve.run();
      return;
    }
    Deferred request = new Deferred(token, serve);
    deferred.add(request);
    node.process.after(
        IngressLimits.READ_WAIT_MILLIS_MAX * VirtualTime.MILLIS,
        () -> {
          if (deferred.remove(request)) {
            serve.run();
          }
        });
  }

  private void release() {
    for (Deferred request : List.copyOf(deferred)) {
      if (isKnown(request.token())) {
        deferred.remove(request);
        request.serve().run();
      }
    }
  }

  /** The headers of a batched call, whose token is empty if it has none. */
  static Metadata headersOf(String token) {
    Metadata headers = new Metadata();
    if (!token.isEmpty()) {
      headers.put(AUTHORIZATION, "Bearer " + token);
    }
    return headers;
  }

  private static Token tokenOf(Metadata headers) {
    String header = headers.get(AUTHORIZATION);
    return header == null ? null : Token.parse(header.substring("Bearer ".length()));
  }

  private boolean isKnown(Token token) {
    return token.life() != node.withMachine(Chassis::clusterLife)
        || token.logIndex() <= node.withMachine(Chassis::applied).index();
  }

  /** Judges a call as it begins. */
  Admission admit(Metadata headers) {
    Token token = tokenOf(headers);
    long applied = node.withMachine(Chassis::applied).index();
    if (token == null) {
      return new Admission(null, Caller.NOBODY, null, applied);
    }
    if (!isKnown(token)) {
      return judged(token, Caller.NOBODY, Refusal.unavailable("the login is not applied"), applied);
    }
    Identity identity = identify(token);
    return judged(token, identity.caller(), identity.refusal(), applied);
  }

  /** How a stream was judged as it began. */
  Admission opened(Metadata headers) {
    return streams.computeIfAbsent(headers, this::open).opened();
  }

  private Stream open(Metadata headers) {
    Admission opened = admit(headers);
    Identity identity = new Identity(opened.token(), null, null);
    return new Stream(opened, new StreamLogin(node, identity, node));
  }

  /** Judges a batch of a stream that is open; its node sees an expiry within a second. */
  Admission admitBatch(Metadata headers) {
    Stream stream = streams.get(headers);
    Admission opened = stream.opened();
    long dueNanos = node.nanos() - TimeUnit.MILLISECONDS.toNanos(IngressLimits.LOG_IN_LOOK_MILLIS);
    long knownIndex = appliedIndexByNanos.lowerEntry(dueNanos).getValue();
    Refusal refusal =
        world.planted() == PlantedFault.STREAM_OUTLIVES_LOGIN || opened.token() == null
            ? null
            : stream.login().identity().refusal();
    Caller caller = opened.caller();
    if (world.planted() == PlantedFault.CALLER_VERSION_REFRESHED && opened.token() != null) {
      String user = caller.user();
      caller = new Caller(user, node.read(view -> AccessReader.user(view, user)).version());
      if (!caller.equals(opened.caller())) {
        refusal = null;
      }
    }
    return judged(opened.token(), caller, refusal, Math.max(knownIndex, opened.knownIndex()));
  }

  private Identity identify(Token token) {
    return node.read(new Identity(token, null, null)::in);
  }

  private Admission judged(Token token, Caller caller, Refusal refusal, long knownIndex) {
    if (refusal != null && refusal.code() == ResultCode.NOT_LOGGED_IN) {
      world.event(node.id(), "refuses a token of " + token.user());
      world.examiner().access().refused(token);
    }
    return new Admission(token, caller, refusal, knownIndex);
  }
}
