package io.rialto.client.console;

import io.rialto.client.console.access.AccessCalls;
import io.rialto.client.console.api.ServedSchemas;
import io.rialto.client.console.machines.MachineDesk;
import io.rialto.client.console.operate.Playground;
import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.view.ClusterView;
import io.rialto.client.console.view.Frames;
import io.rialto.client.console.view.History;
import io.rialto.client.console.web.Viewers;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Puts together, once a second, what all pages are told. */
final class Broadcast {
  private static final Logger LOG = LoggerFactory.getLogger(Broadcast.class);

  private final ConsoleOptions options;
  private final AccessCalls access;
  private final ServedSchemas schemas;
  private final Playground playground;
  private final MachineDesk machines;
  private final Viewers viewers;
  private final Frames frames;
  private final Queue<String> told = new ConcurrentLinkedQueue<>();
  private CompletableFuture<Void> question = CompletableFuture.completedFuture(null);
  private CompletableFuture<?> confirmation = CompletableFuture.completedFuture(null);
  private long beats;
  private volatile boolean isClosed = true;
  private volatile ClusterView latest = new ClusterView(0, List.of());

  Broadcast(
      ConsoleOptions options,
      AccessCalls access,
      ServedSchemas schemas,
      Playground playground,
      MachineDesk machines,
      Viewers viewers,
      History history) {
    this.options = options;
    this.access = access;
    this.schemas = schemas;
    this.playground = playground;
    this.machines = machines;
    this.viewers = viewers;
    this.frames = new Frames(history, this::remedy);
  }

  /** The cluster as it was a second ago at most; any thread. */
  ClusterView latest() {
    return latest;
  }

  /** Has all pages say something under what happened, within a second; any thread. */
  void tell(String text) {
    told.add(text);
  }

  /** Called each second, by one thread. */
  void beat(ClusterView cluster) {
    latest = cluster;
    playground.look();
    askWhetherClosed();
    for (String text = told.poll(); text != null; text = told.poll()) {
      frames.note(cluster.timeMillis(), text);
    }
    ObjectNode beat = frames.beat(cluster, machines.views(cluster.timeMillis()));
    beat.set("playground", playground.state());
    beat.set("about", about());
    viewers.show(beat);
  }

  /** An administrator may open or close a cluster at any time, and the quorum may go next. */
  private void askWhetherClosed() {
    if (++beats % ConsoleLimits.BEATS_BETWEEN_QUESTIONS == 0 && confirmation.isDone()) {
      confirmation = access.confirmOpen();
    }
    try {
      if (question.isDone()) {
        question = access.isClosed().thenAccept(closed -> isClosed = closed);
      }
    } catch (RejectedExecutionException busy) {
      LOG.debug("the nodes are asked another time", busy);
    }
  }

  private ObjectNode about() {
    ObjectNode about = JsonNodeFactory.instance.objectNode();
    about.put("clusterId", latest.clusterId());
    about.put("environment", options.environment());
    about.put("isOpenToAll", !isClosed && !options.isOnLoopback());
    latest
        .leader()
        .ifPresent(
            node ->
                about.put("requestIdRetentionMillis", node.latest().getRequestIdRetentionMillis()));
    schemas.putStateMachine(about);
    options.others().forEach(about.putArray("others")::add);
    return about;
  }

  /** The verb knows the clusters of this computer only. */
  private String remedy(String node) {
    return options.helper() == null
        ? "on its own computer, with the command that started it"
        : "./rialto cluster restart " + node + " --cluster " + options.helper().getParent();
  }
}
