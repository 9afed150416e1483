package io.rialto.node;

import io.rialto.node.bootstrap.Bootstrap;
import io.rialto.node.hosting.HostedMachine;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.ops.ExitCode;
import io.rialto.node.ops.FailStop;
import io.rialto.node.ops.Membership;
import io.rialto.node.raft.RaftNode;
import io.rialto.node.repair.Scrubber;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops a node's parts in order when its process is told to end. */
final class CleanStop {
  private static final Logger LOG = LoggerFactory.getLogger(CleanStop.class);

  private CleanStop() {}

  /** The latch opens once the node has stopped. */
  static CountDownLatch stopOnSignal(
      Bootstrap bootstrap,
      Scrubber scrubber,
      Membership membership,
      RaftNode node,
      Ingress ingress) {
    CountDownLatch stopped = new CountDownLatch(1);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  haltOnceARuleHangs(node.machine().blueprint());
                  bootstrap.close();
                  scrubber.close();
                  LeadershipTransfer.beforeStop(node, ingress, membership.otherIds());
                  ingress.close();
                  try {
                    node.close();
                  } catch (IOException e) {
                    LOG.warn("Ratis did not close cleanly; the log is safe on disk", e);
                  }
                  stopped.countDown();
                },
                "stop"));
    return stopped;
  }

  /** Entries are applied during a stop too, and the stop would wait for such a rule for ever. */
  private static void haltOnceARuleHangs(HostedMachine machine) {
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(
            () -> {
              if (machine.blocksTheLog()) {
                FailStop.process()
                    .halt(ExitCode.APPLY, "a rule hangs, so the node cannot stop cleanly", null);
              }
            },
            0,
            100,
            TimeUnit.MILLISECONDS);
  }
}
