package io.rialto.client.console.view;

import io.rialto.client.console.ops.ConsoleLimits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** What has happened to the cluster while the console looked, the latest last. One thread. */
final class Events {

  /** One line for people. */
  record Event(long timeMillis, String text) {}

  private final Deque<Event> latest = new ArrayDeque<>();
  private ClusterView before;

  /** Compares the cluster with what it was a second ago. */
  List<Event> follow(ClusterView now) {
    if (before != null) {
      now.nodes().forEach(node -> compare(before.node(node.id()), node, now.timeMillis()));
      now.leader().filter(this::isNewLeader).ifPresent(node -> greet(node, now.timeMillis()));
    }
    before = now;
    return List.copyOf(latest);
  }

  private void compare(NodeView earlier, NodeView node, long timeMillis) {
    if (earlier == null) {
      return;
    }
    if (earlier.answers() && !node.answers()) {
      add(timeMillis, node.id() + " is unreachable");
    } else if (!earlier.serves() && node.serves()) {
      add(timeMillis, node.id() + " is ready");
    }
    boolean isSameProcess = node.latest().getProcessId() == earlier.latest().getProcessId();
    long taken = earlier.latest().getSnapshots().getTaken();
    if (isSameProcess && node.latest().getSnapshots().getTaken() > taken) {
      add(
          timeMillis,
          node.id() + " took a snapshot at log index " + node.latest().getSnapshotLogIndex());
    }
  }

  private boolean isNewLeader(NodeView leader) {
    return before
        .leader()
        .map(
            former ->
                !former.id().equals(leader.id())
                    || former.latest().getTerm() != leader.latest().getTerm())
        .orElse(true);
  }

  /** A leader says how long it took, unless nobody was lost: as after a start. */
  private void greet(NodeView leader, long timeMillis) {
    Long tookMillis = Service.successionMillis(leader);
    add(
        timeMillis,
        leader.id()
            + " became leader"
            + (tookMillis == null
                ? ""
                : ", " + tookMillis + " ms after the previous one was lost"));
  }

  void add(long timeMillis, String text) {
    latest.addLast(new Event(timeMillis, text));
    if (latest.size() > ConsoleLimits.EVENTS_KEPT) {
      latest.removeFirst();
    }
  }
}
