package io.rialto.node.backup.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.InMemoryTempDir;
import io.rialto.node.NodeCluster;
import io.rialto.node.backup.source.NodeBackups;
import io.rialto.proto.cluster.BackupTakenRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test begins with an overdue folder, and with n3 down for maintenance. */
@Tag("full")
@Tag("suite-durability")
class BackupMarkGossipTest {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final Duration EVERY = Duration.ofHours(1);
  private static final List<String> ALL = List.of("n1", "n2", "n3");

  @TempDir(factory = InMemoryTempDir.class)
  Path directory;

  private NodeCluster cluster;

  @BeforeEach
  void start() {
    cluster = new NodeCluster(directory, "n1", "n2", "n3");
    cluster.startAll();
    cluster.awaitReady();
    tell("n1", backup("/b", 1, EVERY.multipliedBy(5)));
    ALL.forEach(id -> awaitAlarm(id, "/b"));
    cluster.stop("n3");
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  private static BackupTakenRequest backup(String folder, long index, Duration age) {
    return BackupTakenRequest.newBuilder()
        .setHost("host")
        .setFolder(folder)
        .setLastLogIndex(index)
        .setTimeMillis(System.currentTimeMillis() - age.toMillis())
        .setEveryMillis(EVERY.toMillis())
        .build();
  }

  private void tell(String id, BackupTakenRequest request) {
    ClusterGrpc.newBlockingStub(cluster.channel(id)).backupTaken(request);
  }

  private NodeBackups backups(String id) {
    return cluster.node(id).backups();
  }

  private void awaitAlarm(String id, String folder) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> assertThat(backups(id).alarm()).contains("the last good one", folder + " on"));
  }

  @Test
  void aNodeThatMissedGoodBackupsNeverRaisesTheAlarmButDoesForTheNextGap() {
    tell("n1", backup("/b", 2, Duration.ZERO));
    tell("n2", backup("/b", 2, Duration.ZERO));
    cluster.stopAll();

    cluster.start("n3");
    cluster.start("n2");
    cluster.start("n1");

    await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .failFast(() -> backups("n3").alarm() != null)
        .until(() -> backups("n3").latest().logIndex() == 2);
    cluster.awaitReady();
    tell("n1", backup("/other", 3, EVERY.multipliedBy(3)));
    awaitAlarm("n3", "/other");
  }

  @Test
  void aRealGapRaisesTheAlarmAfterARestartWithoutTheNodeThatWasTold() {
    tell("n1", backup("/b", 2, EVERY.multipliedBy(3)));
    await().atMost(PATIENCE).until(() -> backups("n2").latest().logIndex() == 2);
    cluster.stopAll();

    cluster.start("n2");
    cluster.start("n3");
    cluster.awaitReady();

    awaitAlarm("n2", "/b");
    awaitAlarm("n3", "/b");
    assertThat(backups("n3").latest().logIndex()).isEqualTo(2);
  }

  @Test
  void aReturningNodeDoesNotBringAForgottenFolderBack() {
    tell("n1", BackupTakenRequest.newBuilder().setFolder("/b").setForget(true).build());

    cluster.start("n3");

    for (String id : ALL) {
      await().atMost(PATIENCE).until(() -> backups(id).known().marks().isEmpty());
    }
    assertThat(ALL).allMatch(id -> cluster.status(id).getBackups().getAlarm().isEmpty());
  }
}
