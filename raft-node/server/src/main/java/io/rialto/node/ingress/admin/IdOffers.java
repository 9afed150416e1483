package io.rialto.node.ingress.admin;

import com.google.common.cache.CacheBuilder;
import io.rialto.node.ops.Limits;
import io.rialto.proto.shape.NodeIds;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives different ids to the newcomers that ask this member at about the same time. An offer binds
 * no leader: it only saves the restart by which a newcomer gives up a taken id. Thread-safe.
 */
final class IdOffers {
  /** By Raft address, so that a node that fails again and again uses up one id. */
  private final Map<String, String> offers =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(Limits.ID_OFFERS_MAX)
          .expireAfterWrite(Duration.ofMillis(Limits.ID_OFFER_MILLIS))
          .<String, String>build()
          .asMap();

  synchronized String offer(String raftEndpoint, Collection<String> taken) {
    String id = offers.get(raftEndpoint);
    if (id == null || taken.contains(id)) {
      id = NodeIds.next(Stream.concat(taken.stream(), offers.values().stream()).toList());
    }
    offers.put(raftEndpoint, id);
    return id;
  }
}
