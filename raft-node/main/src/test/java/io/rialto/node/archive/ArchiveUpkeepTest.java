package io.rialto.node.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.node.InMemoryTempDir;
import io.rialto.node.archive.objects.FolderStore;
import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.archive.objects.StoreAddress;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.machine.chassis.LogRanges;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.store.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves, losses and restores of an archive that has three segments in the folder "old". */
class ArchiveUpkeepTest {
  @TempDir(factory = InMemoryTempDir.class)
  private Path work;

  private SteppedCluster cluster;
  private Segment middle;

  private void start() {
    cluster = new SteppedCluster(work, url -> new FolderStore(Path.of(work + url)));
    cluster.archiveTo("/old");
    cluster.archiveADeposit();
    middle = cluster.archiveADeposit();
    cluster.archiveADeposit();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Path eventsIn(String folder) {
    return work.resolve(folder).resolve(ArchiveObject.events(middle).key());
  }

  private List<String> backupFaults() {
    try (ArchiveStores stores =
        new ArchiveStores(store -> new FolderStore(Path.of(work + store.url())))) {
      return stores.checkReferences(cluster.view("n1"));
    }
  }

  private Outcome declare(long first, long last) {
    return cluster.apply(new Operation.DeclareLost(new LogRanges.Range(first, last)));
  }

  @Test
  void aStoreThatHasOurMarkerIsRefusedOnceItIsReadOnly() throws IOException {
    FailingStores stores = new FailingStores(new FolderStore(work.resolve("store")), work);
    cluster = new SteppedCluster(work, stores::open);
    cluster.archiveTo("/old");

    stores.plan(FailingStores.Fault.READ_ONLY, "/old", 0, () -> {});

    assertThat(cluster.archive("n1").tryStore(new StoreAddress("/old", "", "")))
        .hasValue("n1 cannot use the store: permission denied: /old");
  }

  private void requireMiddleMissing() {
    assertThat(cluster.status().getMissingList())
        .containsExactly(ArchiveMessages.of(middle.range()));
  }

  @Tag("full")
  @Test
  void aMoveCompletesAndCorrectsACopyThatWasMadeByHand() throws IOException {
    start();
    while (cluster.deposits.size() <= ArchiveScrubber.ARCHIVE_CHECK_SEGMENTS) {
      cluster.archiveADeposit();
    }
    Files.createDirectories(work.resolve("new/audit"));
    Files.write(eventsIn("new"), new byte[(int) middle.eventsBytes()]);
    cluster.archiveTo("/new");

    assertThat(cluster.dump(0)).isEqualTo(cluster.deposits);
    assertThat(cluster.status().getIsMoving()).isTrue();
    assertThat(cluster.canRetire()).isFalse();
    assertThat(backupFaults()).isNotEmpty();
    assertThat(cluster.verify())
        .hasSize(2 * cluster.deposits.size())
        .allMatch(fault -> fault.endsWith("the earlier store /old still holds it"));

    cluster.restart("n3");
    cluster.runUntil(cluster::canRetire);
    Directories.deleteFully(work.resolve("old"));
    SteppedCluster.NODES.forEach(cluster::restart);

    assertThat(cluster.canRetire()).isTrue();
    assertThat(cluster.dump(0)).isEqualTo(cluster.deposits);
    assertThat(backupFaults()).isEmpty();
    cluster.runUntil(cluster::canRetire);

    cluster.archiveTo("/old");
    assertThat(cluster.canRetire()).isFalse();
    cluster.runUntil(cluster::canRetire);
    assertThat(cluster.verify()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/link", "/old/inside", "/link/inside", "/link-to-inner"})
  void aStoreThatHoldsTheCurrentOneIsNeverCalledDispensable(String url) throws IOException {
    start();
    Files.createSymbolicLink(work.resolve("link"), work.resolve("old"));
    Files.createSymbolicLink(
        work.resolve("link-to-inner"), Files.createDirectory(work.resolve("old/inner")));
    cluster.archiveTo(url);

    cluster.runUntil(() -> !cluster.status().getIsMoving());

    assertThat(cluster.canRetire()).isFalse();
    assertThat(cluster.status().getEarlierStores(0).getHoldsCurrentStore()).isTrue();
  }

  @Test
  void aLossIsNoticedWithoutAReaderAndEndsWhenTheObjectIsBack() throws IOException {
    start();
    Path aside = Files.move(eventsIn("old"), work.resolve("aside"));
    cluster.settle();
    requireMiddleMissing();
    assertThat(cluster.archive("n1").problem().orElseThrow().detail())
        .contains(middle.range().toString(), eventsIn("old") + " is missing");

    Files.move(aside, eventsIn("old"));
    cluster.settle();

    assertThat(cluster.status().getMissingList()).isEmpty();
    assertThat(cluster.hasAlarm()).isFalse();
  }

  @Test
  void damageThatAFollowersReaderFoundOutlastsRestartsAndNewSegments() throws IOException {
    start();
    Files.write(eventsIn("old"), new byte[(int) middle.eventsBytes()]);
    assertThatThrownBy(() -> cluster.dump(0)).hasMessageContaining("is damaged");
    cluster.round(0);

    SteppedCluster.NODES.forEach(cluster::restart);
    requireMiddleMissing();
    cluster.archiveADeposit();
    cluster.settle();

    requireMiddleMissing();
    assertThat(cluster.hasAlarm()).isTrue();
  }

  @Test
  void damageThatKeepsTheSizeIsFoundInItsTurn() throws IOException {
    start();
    Files.write(eventsIn("old"), new byte[(int) middle.eventsBytes()]);
    for (int segment = 0; segment < 3; segment++) {
      cluster.passLogTime(ArchiveScrubber.ARCHIVE_SAMPLE_MILLIS);
      cluster.round(ArchiveScrubber.ARCHIVE_SAMPLE_MILLIS);
    }
    requireMiddleMissing();
  }

  @Test
  void aLostIndexIsRebuiltFromItsEvents() throws IOException {
    start();
    Files.delete(work.resolve("old").resolve(ArchiveObject.users(middle).key()));
    cluster.settle();

    assertThat(cluster.dump(0)).isEqualTo(cluster.deposits);
    assertThat(backupFaults()).isEmpty();
  }

  @Test
  void aDeclaredLossEndsTheAlarmAndLetsAMoveFinishButNoDumpHidesIt() throws IOException {
    start();
    long after = middle.range().last() + 1;
    assertThat(declare(1, Long.MAX_VALUE)).isEqualTo(Outcome.RULE_FAILED);
    Path aside = Files.move(eventsIn("old"), work.resolve("aside"));
    cluster.archiveTo("/new");
    cluster.settle();
    assertThat(cluster.canRetire()).isFalse();

    assertThat(declare(1, middle.range().last() - 1)).isEqualTo(Outcome.RULE_FAILED);
    assertThat(declare(middle.range().first() + 1, after)).isEqualTo(Outcome.RULE_FAILED);
    assertThat(declare(1, Long.MAX_VALUE)).isEqualTo(Outcome.OK);
    assertThat(declare(1, Long.MAX_VALUE)).as("a retry").isEqualTo(Outcome.OK);
    cluster.runUntil(cluster::canRetire);

    assertThat(cluster.status().getDeclaredLostList())
        .containsExactly(ArchiveMessages.of(middle.range()));
    assertThat(cluster.verify()).isEmpty();
    assertThat(backupFaults()).isEmpty();
    assertThatThrownBy(() -> cluster.dump(0))
        .hasMessageContainingAll("declared lost", "--from " + after);
    assertThat(cluster.dump(after)).containsExactly(cluster.deposits.get(2));
    cluster.settle();
    assertThat(cluster.hasAlarm()).isFalse();

    Files.move(aside, eventsIn("new"));
    assertThat(cluster.verify()).isEmpty();
    cluster.round(0);
    assertThat(cluster.status().getDeclaredLostList()).isEmpty();
  }

  @Test
  void aRestoredClusterWritesNothingUntilItIsTold() throws IOException {
    start();
    ObjectStore production = new FolderStore(work.resolve("old"));
    List<ObjectStore.Listed> before = production.list("");
    cluster.restore();
    cluster.deposit();
    cluster.settle();
    assertThat(cluster.status().getFaultsMap().get("n2"))
        .contains("another cluster or incarnation");
    cluster.setPolicy("", 0);
    cluster.settle();

    assertThat(cluster.hasAlarm()).isFalse();
    assertThat(cluster.dump(0)).isEqualTo(cluster.deposits);
    assertThat(production.list("")).containsExactlyInAnyOrderElementsOf(before);

    cluster.archiveTo("/old");
    assertThat(cluster.archiveADeposit().name()).endsWith("-life-8");
    List<String> listed = new ArrayList<>();
    ArchiveMessages.list(cluster.view("n1"), object -> listed.add(object.getKey()));
    assertThat(production.list("audit"))
        .extracting(ObjectStore.Listed::key)
        .containsExactlyInAnyOrderElementsOf(listed);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStoreOlderThanMarkersStaysWithARestoredClusterButNotWithACopy(boolean isCopy)
      throws IOException {
    cluster = new SteppedCluster(work, url -> new FolderStore(Path.of(work + url)));
    cluster.archiveTo("/old");
    Directories.deleteFully(work.resolve("old/clusters"));
    if (isCopy) {
      SteppedCluster.NODES.forEach(
          node -> DirectoryMark.ofCopiedCluster(work.resolve(node)).set("copied"));
    }

    cluster.restore();
    cluster.deposit();
    cluster.settle();

    assertThat(Files.exists(work.resolve("old/clusters"))).isEqualTo(!isCopy);
  }

  @Test
  void aStoreWithoutAMarkerIsRecognizedByItsNewestSegment() throws IOException {
    start();
    Directories.deleteFully(work.resolve("old/clusters"));

    cluster.archiveADeposit();

    assertThat(work.resolve("old/clusters/life-7")).exists();
  }

  @Test
  void anObjectThatIsDamagedAfterItsConfirmationIsRewrittenBeforeTheLastCopyGoes()
      throws IOException {
    start();
    long archived = cluster.status().getArchivedLogIndex();
    cluster.deposit();
    cluster.runUntil(() -> cluster.status().getArchivedLogIndex() > archived);
    assertThat(cluster.copiesOfLastDeposit()).isPositive();
    Segment newest = Segments.endingAt(cluster.view("n1"), cluster.status().getArchivedLogIndex());
    Path events = work.resolve("old").resolve(ArchiveObject.events(newest).key());
    // Of the same size, so that only reading it shows the damage.
    Files.write(events, new byte[(int) newest.eventsBytes()]);

    cluster.runUntil(() -> cluster.copiesOfLastDeposit() == 0);

    assertThat(cluster.dump(0)).isEqualTo(cluster.deposits);
  }
}
