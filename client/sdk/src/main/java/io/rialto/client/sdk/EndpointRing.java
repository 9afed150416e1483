package io.rialto.client.sdk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Which node to try next: the one said to lead, else round robin, those that failed lately last.
 * The cluster's members are remembered beside the configured nodes. Loop thread only.
 */
final class EndpointRing {

  private static final long NANOS = 1_000_000L;

  private final List<String> configured;
  private final List<String> endpoints;
  private final Pace pace;
  private final LongSupplier nanoTime;
  private final Map<String, Long> failures = new HashMap<>();

  /** Configured or known to answer for this cluster, and without a failure since. */
  private final Set<String> verified;

  /** Advertised addresses at which another cluster answers. */
  private final Set<String> foreign = new HashSet<>();

  /**
   * Read replicas that were ready when last asked, and have not failed since; the next one first.
   */
  private final Deque<String> replicas = new ArrayDeque<>();

  private int position;
  private String leader;

  EndpointRing(List<String> endpoints, Pace pace, LongSupplier nanoTime) {
    this.configured = List.copyOf(endpoints);
    this.endpoints = new ArrayList<>(endpoints);
    this.verified = new HashSet<>(endpoints);
    this.pace = pace;
    this.nanoTime = nanoTime;
  }

  /** The endpoints that the client was given. Any thread. */
  List<String> configured() {
    return configured;
  }

  int size() {
    return endpoints.size();
  }

  /** The preferred node, or one that comes after it. */
  String after(int places) {
    return places == 0
        ? preferred()
        : endpoints.get(Math.floorMod(position + places, endpoints.size()));
  }

  /** Takes over who the members are; the configured ones stay, too. */
  void learn(List<String> members) {
    String current = endpoints.get(position);
    endpoints.clear();
    endpoints.addAll(configured);
    members.stream()
        .filter(member -> Channels.isAddress(member) && !endpoints.contains(member))
        .filter(member -> !foreign.contains(member))
        .forEach(endpoints::add);
    position = Math.max(0, endpoints.indexOf(current));
    failures.keySet().retainAll(endpoints);
  }

  /** Where to send now: the leader if it is known, else the node whose turn it is. */
  String preferred() {
    return leader != null ? leader : endpoints.get(position);
  }

  /** Where to send a read now: the read replicas take turns. */
  String forRead() {
    if (replicas.isEmpty()) {
      return preferred();
    }
    replicas.addLast(replicas.removeFirst());
    return replicas.getLast();
  }

  /** Forgets all read replicas but these. */
  void keepReplicas(List<String> known) {
    replicas.retainAll(known);
  }

  void replicaIs(String endpoint, boolean isReady) {
    if (!isReady) {
      replicas.remove(endpoint);
    } else if (!replicas.contains(endpoint)) {
      replicas.addLast(endpoint);
    }
  }

  /** Takes a hint, unless it names no node, or one that could not be reached just now. */
  boolean hint(String endpoint) {
    if (!Channels.isAddress(endpoint)
        || foreign.contains(endpoint)
        || failedWithin(endpoint, pace.shunned())) {
      return false;
    }
    leader = endpoint;
    return true;
  }

  /** A node accepted a command: it leads, or forwards. */
  void accepted(String endpoint) {
    failures.remove(endpoint);
  }

  boolean isVerified(String endpoint) {
    return verified.contains(endpoint);
  }

  /** A node of this cluster has answered at an address. */
  void verified(String endpoint) {
    verified.add(endpoint);
    foreign.remove(endpoint);
    failures.remove(endpoint);
  }

  /** Another cluster has answered at an address. The user's word for a configured one stands. */
  void foreign(String endpoint) {
    if (!configured.contains(endpoint)) {
      foreign.add(endpoint);
      failed(endpoint);
    }
  }

  /** A node could not be reached, or fell silent. */
  void failed(String endpoint) {
    failures.put(endpoint, nanoTime.getAsLong());
    verified.remove(endpoint);
    passOver(endpoint);
  }

  /** A node cannot help now: the next one's turn. */
  void passOver(String endpoint) {
    replicas.remove(endpoint);
    if (endpoint.equals(leader)) {
      leader = null;
    }
    if (endpoint.equals(endpoints.get(position))) {
      position = leastFailedAfter(position);
    }
  }

  private int leastFailedAfter(int from) {
    // Older than this a failure no longer counts: the node may well be back.
    long longAgo = nanoTime.getAsLong() - (pace.silence() + pace.probe()) * NANOS;
    int best = (from + 1) % endpoints.size();
    for (int step = 2; step <= endpoints.size(); step++) {
      int candidate = (from + step) % endpoints.size();
      if (failedAt(candidate, longAgo) - failedAt(best, longAgo) < 0) {
        best = candidate;
      }
    }
    return best;
  }

  private long failedAt(int index, long longAgo) {
    Long failed = failures.get(endpoints.get(index));
    return failed == null || failed - longAgo < 0 ? longAgo : failed;
  }

  private boolean failedWithin(String endpoint, long millis) {
    Long failed = failures.get(endpoint);
    return failed != null && nanoTime.getAsLong() - failed < millis * NANOS;
  }
}
