package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.member.Member;
import io.rialto.proto.cluster.PeerLink;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose command lines have other addresses than their peers' or their log. */
class MemberAddressesTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path work;

  @Test
  void aMistypedRaftPortIsReportedByAReadyNodeWithoutAProblem() {
    try (NodeCluster cluster = new NodeCluster(work, "n1", "n2", "n3")) {
      String right = cluster.members().get(1).raft().toString();
      String wrong = "127.0.0.1:" + FreePorts.next();
      cluster.start("n1");
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> cluster.status("n1").getNotReadyReasonsList().contains("starting"));
      await()
          .atMost(PATIENCE)
          .until(
              () -> cluster.status("n1").getWaits(),
              waits -> waits.contains("n2 at " + cluster.endpoint("n2") + ": connection refused"));
      cluster.start("n2");
      cluster.editOptions(option -> option.replace(right, wrong));
      cluster.start("n3");

      awaitLinks(cluster, "n1", "n2 reached", "n3 reached");
      awaitLinks(cluster, "n3", "n1 reached", "n2 connection refused");

      assertThat(cluster.status("n3").getPeerLinks(1).getRaftEndpoint()).isEqualTo(wrong);
      await()
          .atMost(PATIENCE)
          .until(
              () -> cluster.status("n3"),
              status ->
                  status.getReady()
                      && status.getNotReadyReasonsCount() == 0
                      && status.getProblemsCount() == 0);
    }
  }

  @Test
  @Tag("extended")
  void aClusterWithAJoinedNodeIsRenumberedByItsCommandLines() {
    try (NodeCluster cluster = new NodeCluster(work, "n1", "n2")) {
      Member second = cluster.members().get(1);
      cluster.editOptions(option -> option.replaceFirst(",n2=.*", ""));
      cluster.start("n1");
      cluster.awaitReady();
      cluster.editOptions(
          option -> option.replaceFirst("--members=.*", "--join=" + cluster.endpoint("n1")));
      cluster.addOptions("--address=" + second.raft() + "/" + second.service());
      cluster.start("n2");
      awaitLinks(cluster, "n1", "n2 reached");
      awaitLinks(cluster, "n2", "n1 reached");
    }

    try (NodeCluster renumbered = new NodeCluster(work, "n1", "n2")) {
      renumbered.startAll();

      renumbered.awaitReady();
      awaitLinks(renumbered, "n1", "n2 reached");
      awaitLinks(renumbered, "n2", "n1 reached");
      assertThat(renumbered.status("n1").getMembers(1).getEndpoint())
          .isEqualTo(renumbered.endpoint("n2"));
      renumbered.stop("n2");
      awaitLinks(renumbered, "n1", "n2 connection refused");
      renumbered.start("n2");
      awaitLinks(renumbered, "n1", "n2 reached");
    }
  }

  private static void awaitLinks(NodeCluster cluster, String id, String... links) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> cluster.node(id).peerLinks().stream().map(MemberAddressesTest::text).toList(),
            List.of(links)::equals);
  }

  private static String text(PeerLink link) {
    return link.getNodeId() + " " + (link.getReached() ? "reached" : link.getError());
  }
}
