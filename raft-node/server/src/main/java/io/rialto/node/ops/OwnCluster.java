package io.rialto.node.ops;

import com.google.common.cache.CacheBuilder;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a node's own cluster from others with the same id, by the {@link Incarnation} of its data.
 * A node learns that only from what is committed, so the nodes of one cluster never differ. See
 * docs/concepts/incarnations.md. Thread-safe.
 */
public final class OwnCluster {
  private static final Logger LOG = LoggerFactory.getLogger(OwnCluster.class);
  private static final int STRANGERS_MAX = 32;

  /** Longer than the pause between two checks of a peer. */
  private static final Duration STRANGER_MEMORY = Duration.ofSeconds(15);

  private final String clusterId;

  /** The incarnations of the strangers that were met lately, by node id. */
  private final Map<String, Long> strangers = shortMemory();

  /** Why nodes without a comparable incarnation were refused lately, by node id. */
  private final Map<String, String> outsiders = shortMemory();

  private volatile Incarnation own = Incarnation.UNKNOWN;
  private volatile boolean isFounder;
  private Optional<Path> group = Optional.empty();

  public OwnCluster(String clusterId) {
    this.clusterId = clusterId;
  }

  /** Begins with what was found in this directory of Ratis, and stores each change there. */
  public synchronized void open(Path directory, Incarnation found) throws IOException {
    group = Optional.of(directory);
    adopt(found);
  }

  /** For a node without a log: the incarnation of the cluster that has given it its vote floor. */
  public synchronized void adopt(Incarnation next) throws IOException {

    if (next.id() == 0 && own.id() != 0) {
      return;
    }

    if (next.id() != 0
        && group.isPresent()
        && !Incarnation.recorded(Optional.empty(), group.get()).equals(Optional.of(next))) {
      next.write(group.get());
    }
    own = next;
  }

  /**
   * The state has reached an entry. This must come before that entry's replies, because the state
   * itself is flushed much later. A known incarnation changes only if an earlier release, which
   * compares none, has replaced the data.
   */
  public void applied(long logIndex, long clusterLife) throws IOException {
    Incarnation known = own;
    if (clusterLife != known.id() && clusterLife != 0 && logIndex > known.logIndex()) {
      adopt(new Incarnation(clusterLife, logIndex));
    }
  }

  /** 0 if it is not known yet. */
  public long incarnation() {
    return own.id();
  }

  /** The same if a restore has drawn it, so that this node may have to log it; otherwise 0. */
  public long restoredIncarnation() {
    Incarnation known = own;
    return known.equals(Incarnation.restored(known.id())) ? known.id() : 0;
  }

  /** All members have been found empty. */
  public void beginFounding() {
    isFounder = true;
  }

  /** Whether this node is founding a cluster, whose first entry it has not applied yet. */
  public boolean isFounding() {
    return isFounder && incarnation() == 0;
  }

  /** Whether a node is of this cluster, as far as both know. */
  public boolean includes(NodeStatus node) {
    return node.getClusterId().equals(clusterId)
        && includes(node.getNodeId(), Incarnations.of(node));
  }

  /** The same for a node with this cluster's id. A stranger is logged and remembered. */
  public boolean includes(String nodeId, long incarnation) {
    if (!Incarnations.differ(incarnation(), incarnation)) {
      return true;
    }
    if (strangers.put(nodeId, incarnation) == null) {
      LOG.warn("{}", describe(Map.of(nodeId, incarnation)));
    }
    return false;
  }

  /** A node was refused although its incarnation could not be compared. */
  public void ignored(String nodeId, String cause) {
    if (outsiders.put(nodeId, cause) == null) {
      LOG.warn("{}", cause);
    }
  }

  /** Names the strangers that were met lately, and says what to do. */
  public Optional<String> strangers() {
    // Each read asks.
    if (strangers.isEmpty() && outsiders.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Long> met = new TreeMap<>(strangers);
    return met.isEmpty()
        ? outsiders.values().stream().min(String::compareTo)
        : Optional.of(describe(met));
  }

  private static <V> Map<String, V> shortMemory() {
    return CacheBuilder.newBuilder()
        .maximumSize(STRANGERS_MAX)
        .expireAfterWrite(STRANGER_MEMORY)
        .<String, V>build()
        .asMap();
  }

  private String describe(Map<String, Long> met) {
    return "this node's data (incarnation %s) belongs to another cluster than that of %s, so they ignore each other. %s"
        .formatted(Incarnations.text(incarnation()), list(met), Advice.WRONG_VOLUME);
  }

  /** For example "n1 (incarnation 5k2), n2 (incarnation x81)". */
  public static String list(Map<String, Long> incarnations) {
    return incarnations.entrySet().stream()
        .map(node -> node.getKey() + " (incarnation " + Incarnations.text(node.getValue()) + ")")
        .collect(Collectors.joining(", "));
  }
}
