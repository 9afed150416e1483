package io.rialto.node.member;

import com.google.common.cache.CacheBuilder;
import io.rialto.node.directory.Incarnation;
import io.rialto.node.process.Advice;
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
 * A node learns that only from what is committed, so the nodes of one cluster never differ.
 * Thread-safe.
 *
 * <p>Names are not enough: most clusters have the default id and the nodes n1, n2 and n3. A node
 * that starts on a volume left from a trial may have a higher term, so Raft would elect it and
 * replace the others' data. The incarnation is therefore a random number in the data, which no
 * option sets. A new cluster's first leader draws it and logs it, but that leader may fail and the
 * next commit another.
 *
 * <ul>
 *   <li>A founder takes it from the cluster's first entry when it applies that, and fsyncs it
 *       before any reply.
 *   <li>A node that joins or is rebuilt takes it from the node that gives it its vote floor. If the
 *       members disagree, it waits until most of them agree.
 *   <li>A restored or recovered node takes it from {@code identity.properties}, because its
 *       snapshot still has the former one. Its cluster id ends with the incarnation, but the id
 *       alone does not decide, since an empty cluster can be founded under it. Such a directory has
 *       no Raft configuration yet, and nodes with different {@code --members} would form two
 *       clusters. Until it has stored a committed configuration, it therefore exits with code 20
 *       unless the list names exactly the restored nodes.
 * </ul>
 *
 * <p>A node with another incarnation is a stranger. Strangers do not vote for, follow or count each
 * other. They take no term, vote floor, snapshot, rebuild or state hash from each other, and
 * forward no commands. Neither side exits or changes its data, because neither can know which is in
 * the wrong place. A node that this leaves without a leader also refuses stale reads, dumps and
 * watches, so that clients go elsewhere. It can answer them only between its start and its first
 * contact with a peer.
 *
 * <p>Where either node has no incarnation yet, the members' ids decide: a node gets a vote only if
 * it is or was a member. An unknown leader is still followed, because it cannot be told from a
 * member whose join this node has missed.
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
