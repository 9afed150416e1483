package io.rialto.node.cluster.join;

import com.google.common.base.Ticker;
import com.google.common.cache.CacheBuilder;
import io.rialto.proto.shape.NodeIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Gives different ids to the newcomers that ask this member at about the same time. An offer binds
 * no leader: it only saves the restart by which a newcomer gives up a taken id. Thread-safe.
 */
final class IdOffers {
  /** By Raft address, so that a node that fails again and again uses up one id. */
  private final Map<String, String> offers;

  IdOffers(Ticker ticker) {
    offers =
        CacheBuilder.newBuilder()
            .ticker(ticker)
            .concurrencyLevel(1)
            .maximumSize(JoinLimits.ID_OFFERS_MAX)
            .expireAfterWrite(Duration.ofMillis(JoinLimits.ID_OFFER_MILLIS))
            .<String, String>build()
            .asMap();
  }

  synchronized String offer(String raftEndpoint, Collection<String> taken) {
    String id = offers.get(raftEndpoint);
    if (id == null || taken.contains(id)) {
      List<String> all = new ArrayList<>(taken);
      // The cache's size counts expired offers, which a stream would trust.
      offers.values().forEach(all::add);
      id = NodeIds.next(all);
    }
    offers.put(raftEndpoint, id);
    return id;
  }
}
