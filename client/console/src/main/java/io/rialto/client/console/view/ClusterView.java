package io.rialto.client.console.view;

import com.google.protobuf.ByteString;
import io.rialto.proto.cluster.PeerLink;
import io.rialto.proto.cluster.PriceHealth;
import io.rialto.proto.cluster.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A cluster at one moment.
 *
 * @param timeMillis since 1970
 * @param nodes by id
 */
public record ClusterView(long timeMillis, List<NodeView> nodes) {

  /** A node that has just been started has not heard of everybody yet. */
  private static final long SETTLED_MILLIS = 10_000;

  /** Whether a node's state is that of the others, as far as they have been asked the same. */
  enum Hash {
    SAME,
    DIFFERENT,
    UNKNOWN
  }

  public Optional<NodeView> leader() {
    return nodes.stream()
        .filter(NodeView::leads)
        .max(Comparator.comparingLong(node -> node.latest().getTerm()));
  }

  boolean hasPrices() {
    return leader().filter(node -> node.latest().getQuotes().getFailing()).isEmpty();
  }

  /** The leader's. Until it knows the source, that is named by any node that has known it. */
  PriceHealth prices() {
    PriceHealth health =
        leader()
            .map(node -> node.latest().getQuotes().getHealth())
            .orElse(PriceHealth.getDefaultInstance());
    Stream<String> known =
        nodes.stream()
            .map(NodeView::latest)
            .flatMap(
                node ->
                    Stream.of(node.getPriceSource(), node.getQuotes().getHealth().getSourceName()));
    return health.getSourceName().isEmpty()
        ? health.toBuilder()
            .setSourceName(known.filter(name -> !name.isEmpty()).findFirst().orElse(""))
            .build()
        : health;
  }

  long serving() {
    return nodes.stream().filter(NodeView::serves).count();
  }

  int majority() {
    return nodes.size() / 2 + 1;
  }

  /** How far the cluster is: the highest log index that anybody has applied. */
  long logIndex() {
    return nodes.stream().mapToLong(node -> node.latest().getAppliedLogIndex()).max().orElse(0);
  }

  /** The entry that all nodes which answer have applied. */
  long commonLogIndex() {
    return nodes.stream()
        .filter(NodeView::answers)
        .mapToLong(node -> node.latest().getAppliedLogIndex())
        .min()
        .orElse(0);
  }

  Hash hash(NodeView node) {
    ByteString own = node.latest().getHashAt();
    if (!node.answers() || own.isEmpty()) {
      return Hash.UNKNOWN;
    }
    List<ByteString> others =
        nodes.stream()
            .filter(
                other ->
                    !other.id().equals(node.id()) && other.hashLogIndex() == node.hashLogIndex())
            .map(other -> other.latest().getHashAt())
            .filter(hash -> !hash.isEmpty())
            .toList();
    if (others.isEmpty()) {
      return Hash.UNKNOWN;
    }
    long alike = others.stream().filter(own::equals).count();
    return 2 * alike >= others.size() ? Hash.SAME : Hash.DIFFERENT;
  }

  /** Pairs of nodes that both answer here, though one does not hear the other: "n1 and n3". */
  List<String> brokenWays() {
    TreeSet<String> pairs = new TreeSet<>();
    for (NodeView node : nodes) {
      if (isSettled(node)) {
        node.latest().getUnheardMembersList().stream()
            .filter(other -> node(other) != null && isSettled(node(other)))
            .map(other -> List.of(node.id(), other).stream().sorted().toList())
            .forEach(pair -> pairs.add(String.join(" and ", pair)));
      }
    }
    return List.copyOf(pairs);
  }

  /** The first voter that cannot reach the Raft port of a running one, as a sentence. */
  Optional<String> unreachablePeer() {
    for (NodeView node : nodes) {
      for (PeerLink link : node.latest().getPeerLinksList()) {
        NodeView peer = node(link.getNodeId());
        if (node.answers() && !link.getError().isEmpty() && peer != null && runsRaft(peer)) {
          return Optional.of(
              String.format(
                  Locale.ROOT,
                  "%s cannot reach the Raft port of %s at %s.",
                  node.id(),
                  peer.id(),
                  link.getRaftEndpoint()));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean runsRaft(NodeView node) {
    return isSettled(node) && node.latest().getRole() != Role.ROLE_UNSPECIFIED;
  }

  private static boolean isSettled(NodeView node) {
    return node.answers() && node.latest().getUptimeMillis() > SETTLED_MILLIS;
  }

  /** As the nodes call it; empty while none has answered. */
  public String clusterId() {
    return nodes.stream()
        .map(node -> node.latest().getClusterId())
        .filter(id -> !id.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** The node of that id; null if there is none. */
  public NodeView node(String id) {
    return nodes.stream().filter(node -> Objects.equals(node.id(), id)).findFirst().orElse(null);
  }
}
