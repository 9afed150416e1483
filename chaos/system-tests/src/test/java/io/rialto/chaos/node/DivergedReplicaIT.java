package io.rialto.chaos.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.promises.TrialCluster;
import io.rialto.node.directory.DataFile;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.process.ExitCode;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import io.rialto.node.store.StateStore;
import io.rialto.node.store.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three real processes; the database of one is changed while it is down. */
@Tag("P3")
@Tag("full")
class DivergedReplicaIT {
  private static final String CHANGED = "n3";

  private TrialCluster cluster;

  @AfterEach
  void stop() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void aReplicaWithOtherStateHaltsStaysOutAndIsBroughtBackByTheOthers() throws Exception {
    cluster = TrialCluster.create("diverged", 3);
    cluster.launchAll();
    cluster.deposit("n1");
    cluster.makeLead(CHANGED);
    cluster.awaitSameHash();
    cluster.terminate(CHANGED);

    removeSnapshots();
    changeAnAccount();
    cluster.launch(CHANGED);
    cluster.deposit("n1");

    assertThat(cluster.awaitExitCode(CHANGED))
        .as(cluster.log(CHANGED))
        .isEqualTo(ExitCode.DIVERGED.number());
    cluster.deposit("n1");

    cluster.launch(CHANGED);
    assertThat(cluster.awaitExitCode(CHANGED))
        .as("stays out")
        .isEqualTo(ExitCode.DIVERGED.number());

    Files.move(cluster.directory().resolve(CHANGED), cluster.directory().resolve("kept"));
    cluster.launch(CHANGED);
    cluster.deposit(CHANGED);
    cluster.awaitSameHash();
  }

  /**
   * A leader that is stopped hands over first, so its last snapshot can be at its successor's first
   * entry. That is ahead of the live database, and would replace the changed one at the next start.
   */
  private void removeSnapshots() throws IOException {
    try (Stream<Path> groups = Files.list(cluster.directory().resolve(CHANGED).resolve("raft"))) {
      Path snapshots = DataFile.SNAPSHOTS.inGroup(groups.findAny().orElseThrow());
      for (StoredSnapshot snapshot : new SnapshotDirectory(snapshots).list()) {
        Files.move(snapshot.directory(), cluster.directory().resolve("kept-" + snapshot.index()));
      }
    }
  }

  /** What no entry of the log has done: the account's row gets another byte. */
  private void changeAnAccount() throws IOException {
    Path live;
    try (Stream<Path> groups = Files.list(cluster.directory().resolve(CHANGED).resolve("live"))) {
      live = new LiveDirectory(groups.findAny().orElseThrow()).current();
    }
    try (StateStore store = StateStore.open(live, StoreOptions.standard())) {
      List<byte[]> changed = new ArrayList<>();
      store
          .reader()
          .scan(
              Table.ACCOUNTS,
              new byte[0],
              null,
              (key, value) -> {
                byte[] other = value.clone();
                other[0] ^= 1;
                changed.add(key.clone());
                changed.add(other);
                return false;
              });
      store.write(writer -> writer.write(Table.ACCOUNTS, changed.get(0), changed.get(1)));
      store.flush();
    }
  }
}
