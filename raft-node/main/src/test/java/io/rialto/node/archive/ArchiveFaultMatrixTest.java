package io.rialto.node.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rialto.node.InMemoryTempDir;
import io.rialto.node.Share;
import io.rialto.node.archive.FailingStores.Fault;
import io.rialto.node.archive.objects.FolderStore;
import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.archive.objects.StoreAddress;
import io.rialto.node.store.FragileDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Each call to the store during archiving, pruning and a move meets each fault. While the fault
 * lasts, no node deletes what the store lacks, no store is called dispensable too early, and work
 * that is held up raises the alarm. Afterwards the work ends without an operator, and the dump is
 * whole.
 */
@Tag("full")
class ArchiveFaultMatrixTest {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveFaultMatrixTest.class);
  private static final String SEAWEED = System.getenv("RIALTO_TEST_S3");

  @TempDir(factory = InMemoryTempDir.class)
  private Path work;

  private enum Procedure {
    ARCHIVING_AND_PRUNING,
    MOVING_TO_IT,
    MOVING_FROM_IT
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void someStepsInAFolder(Fault fault) throws IOException {
    eachStep(new FolderStore(work.resolve("store")), fault, 13);
  }

  @Test
  void aCopyThatLandsUnderTheMountPointDoesNotMakeThatTheArchive() throws IOException {
    for (int step = 0; step < 12; step++) {
      assertThat(
              strikes(
                  new FolderStore(work.resolve("store")),
                  Procedure.MOVING_TO_IT,
                  Fault.UNMOUNTED,
                  step))
          .isTrue();
    }
  }

  @Tag("suite-repair")
  @Test
  void someStepsInABucket() throws IOException {
    try (ObjectStore bucket = bucket()) {
      eachStep(bucket, Fault.ROLLED_BACK, 23);
    }
  }

  @Tag("extended")
  @Tag("sliced")
  @ParameterizedTest
  @EnumSource(Fault.class)
  void eachStepInAFolder(Fault fault) throws IOException {
    eachStep(new FolderStore(work.resolve("store")), fault, Share.COUNT);
  }

  @Tag("extended")
  @Tag("sliced")
  @ParameterizedTest
  @EnumSource(Fault.class)
  void eachStepInABucket(Fault fault) throws IOException {
    try (ObjectStore bucket = bucket()) {
      eachStep(bucket, fault, Share.COUNT);
    }
  }

  private static ObjectStore bucket() {
    assumeTrue(SEAWEED != null, "needs the stores of .ci/object-stores");
    // First in the SDK's chain, so that it looks nowhere else.
    System.setProperty("aws.accessKeyId", "rialto-test");
    System.setProperty("aws.secretAccessKey", "rialto-test-secret");
    return new StoreAddress("s3://rialto-test/matrix", SEAWEED, "us-east-1").open();
  }

  @AfterEach
  void forgetCredentials() {
    System.clearProperty("aws.accessKeyId");
    System.clearProperty("aws.secretAccessKey");
  }

  private void eachStep(ObjectStore real, Fault fault, int stride) throws IOException {
    int allCases = 0;
    for (Procedure procedure : Procedure.values()) {
      // Nothing is written to the store that is left, and a kill belongs to neither store.
      if (procedure == Procedure.MOVING_FROM_IT
          && Set.of(Fault.FULL, Fault.KILLED, Fault.ROLLED_BACK).contains(fault)) {
        continue;
      }
      int cases = 0;
      while (strikes(
          real,
          procedure,
          fault,
          (List.of(Fault.values()).indexOf(fault) + Share.INDEX) % stride + cases * stride)) {
        cases++;
      }
      // A sample may step over a short procedure.
      assertThat(cases > 0 || stride > 1).as("%s has steps", procedure).isTrue();
      allCases += cases;
      LOG.info("{}, {}: {} cases", procedure, fault, cases);
    }
    assertThat(allCases).isPositive();
  }

  /** False if the procedure has fewer steps. */
  private boolean strikes(ObjectStore real, Procedure procedure, Fault fault, int step)
      throws IOException {
    FailingStores stores = new FailingStores(real, work);
    try (SteppedCluster cluster = new SteppedCluster(work, stores::open)) {
      cluster.archiveTo("/old");
      if (procedure == Procedure.ARCHIVING_AND_PRUNING) {
        archive(cluster, stores, fault, step);
      } else {
        cluster.archiveADeposit();
        cluster.archiveADeposit();
        cluster.archiveTo("/new");
        stores.plan(fault, procedure == Procedure.MOVING_TO_IT ? "/new" : "/old", step, () -> {});
        move(cluster, stores);
      }
      return stores.hasStruck();
    } catch (AssertionError | ArchiveException e) {
      throw new AssertionError("%s, step %d: %s".formatted(procedure, step, e.getMessage()), e);
    }
  }

  private static void archive(SteppedCluster cluster, FailingStores stores, Fault fault, int step)
      throws IOException {
    long[] copies = {0};
    cluster.deposit();
    stores.plan(fault, "/old", step, () -> copies[0] = cluster.copiesOfLastDeposit());
    BooleanSupplier isDone = () -> cluster.copiesOfLastDeposit() == 0;
    cluster.runUntil(() -> stores.hasStruck() || isDone.getAsBoolean());
    if (!stores.hasStruck()) {
      return;
    }
    cluster.settle();
    if (fault == Fault.ROLLED_BACK && copies[0] <= 1 && cluster.status().getMissingCount() > 0) {
      // The last node had read the objects already: all that is left is to tell.
      assertThat(cluster.hasAlarm()).isTrue();
      return;
    }
    if (cluster.copiesOfLastDeposit() < SteppedCluster.NODES.size()) {
      assertThat(stores.segmentsIn("/old")).hasSizeGreaterThanOrEqualTo(2);
    }
    heal(cluster, stores, isDone);
    requireWhole(cluster);
  }

  private static void move(SteppedCluster cluster, FailingStores stores) throws IOException {
    cluster.runUntil(() -> stores.hasStruck() || cluster.canRetire());
    if (!stores.hasStruck()) {
      return;
    }
    cluster.settle();
    if (cluster.canRetire()) {
      stores.deleteSegments("/old");
    }
    heal(cluster, stores, cluster::canRetire);
    stores.deleteSegments("/old");
    requireWhole(cluster);
  }

  private static void heal(SteppedCluster cluster, FailingStores stores, BooleanSupplier isDone) {
    if (!isDone.getAsBoolean()) {
      assertThat(cluster.hasAlarm()).as("the alarm").isTrue();
      assertThat(cluster.status().getFaultsMap()).isNotEmpty();
    }
    stores.heal();
    cluster.passLogTime(2L * Archiver.ARCHIVE_PENDING_MILLIS);
    cluster.runUntil(() -> isDone.getAsBoolean() && !cluster.hasAlarm());
  }

  private static void requireWhole(SteppedCluster cluster) throws IOException {
    assertThat(cluster.verify()).isEmpty();
    assertThat(cluster.dump(0)).isEqualTo(cluster.deposits);
  }

  /** A bucket takes an object whole or not at all, but a folder in several steps. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachStepOfWritingAFile(boolean isFull) throws IOException {
    for (int steps = 0; ; steps++) {
      Path folder = work.resolve("folder-" + steps);
      FragileDisk disk = isFull ? FragileDisk.fullAfter(steps) : new FragileDisk(steps);
      Path[] root = {folder};
      try (SteppedCluster cluster = new SteppedCluster(work, url -> new FolderStore(root[0]))) {
        cluster.archiveTo("/folder");
        root[0] = disk.path(folder);
        cluster.deposit();
        cluster.runUntil(() -> disk.hasFailed() || cluster.copiesOfLastDeposit() == 0);
        if (!disk.hasFailed()) {
          assertThat(steps).isPositive();
          return;
        }
        assertThat(cluster.copiesOfLastDeposit()).isEqualTo(SteppedCluster.NODES.size());
        root[0] = folder;
        SteppedCluster.NODES.forEach(cluster::restart);
        cluster.runUntil(() -> cluster.copiesOfLastDeposit() == 0);
        requireWhole(cluster);
      }
    }
  }
}
