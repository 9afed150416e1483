package io.rialto.chaos.bench.plan;

/**
 * How puts are sent to etcd.
 *
 * @param putsPerRequestMax a closed loop always sends this many in a transaction; an open loop
 *     sends those that are due, which is a single put unless etcd has fallen behind
 * @param requestsInFlight over all clients
 */
public record EtcdBatching(int putsPerRequestMax, int requestsInFlight) {

  public EtcdBatching {
    if (putsPerRequestMax < 1 || requestsInFlight < 1) {
      throw new IllegalArgumentException("etcd needs at least one put and one request in flight");
    }
  }
}
