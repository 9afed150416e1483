package io.rialto.client.sdk;

import io.grpc.Status;
import java.util.LinkedHashMap;
import java.util.Map;

/** Why one call has failed at each node so far, and whether to go on. For one thread. */
final class FailedAttempts {

  static final String CLOSED = "the client is closed";

  private final Wires wires;
  private final Map<String, ConnectionFailure> failures = new LinkedHashMap<>();

  FailedAttempts(Wires wires) {
    this.wires = wires;
  }

  /** Notes a failure, and returns the call's trouble in words. */
  String add(String endpoint, Status status) {
    if (!Wires.isPassing(status)) {
      failures.clear();
    }
    ConnectionFailure failure = ConnectionFailure.of(status);
    if (failure.kind() == ConnectionFailure.Kind.TIMEOUT) {
      // The last attempt may have had too little time to meet the cause again.
      failures.putIfAbsent(endpoint, failure);
    } else {
      failures.put(endpoint, failure);
    }
    return areFinal()
        ? ConnectionFailure.cannotConnect(failures)
        : ConnectionFailure.describe(failures);
  }

  void answered(String endpoint) {
    failures.remove(endpoint);
  }

  /** Whether a client that fails fast has met a permanent failure at every node. */
  boolean areFinal() {
    return wires.channels().failFast()
        && ConnectionFailure.arePermanent(failures, wires.ring().configured());
  }

  /** The message of a call that no node has answered, given what {@link #add} returned last. */
  static String unanswered(String trouble) {
    return trouble.equals(CLOSED) || trouble.startsWith(ConnectionFailure.CANNOT_CONNECT)
        ? trouble
        : "no node answered by the deadline" + (trouble.isEmpty() ? "" : " (" + trouble + ")");
  }
}
