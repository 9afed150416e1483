package io.rialto.node.bootstrap;

import io.rialto.node.bootstrap.MemberSurvey.Disk;
import io.rialto.node.ops.Limits;
import io.rialto.node.ops.Membership;
import io.rialto.node.ops.Transport;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node on an empty directory from taking part until that can cost nothing that was
 * acknowledged: when all members are empty, or when a strict read shows that a majority without
 * this node has everything. And lets a node that has data say so when it is left alone with it.
 *
 * <p>The strict read makes the votes harmless, too, that this node may have forgotten: it puts an
 * entry on a majority's disks, and nobody who lacks that entry can be elected any more.
 */
public final class Bootstrap implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);

  private final String nodeId;
  private final Set<String> neverHeldData;
  private final PeerStatusClient peers;
  private final ScheduledExecutorService looks =
      Executors.newSingleThreadScheduledExecutor(
          task -> {
            Thread thread = new Thread(task, "rialto-birth");
            thread.setDaemon(true);
            return thread;
          });
  private volatile boolean blank;
  private volatile boolean closed;
  private volatile String reason;
  private String logged;

  /**
   * @param neverHeldData members that need not answer, on the operator's word
   */
  public Bootstrap(Membership membership, Set<String> neverHeldData, Transport transport) {
    this.nodeId = membership.nodeId();
    this.neverHeldData = neverHeldData;
    peers = new PeerStatusClient(membership, transport);
  }

  /**
   * Blocks a node on an empty directory until it may start its engine.
   *
   * @return false if it is stopped before
   */
  public boolean await() throws InterruptedException {
    blank = true;
    long start = System.nanoTime();
    while (!closed && !mayStart()) {
      long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      boolean isPatient = waitedMillis >= Limits.ROLL_CALL_PATIENCE_MILLIS;
      if (isPatient) {
        log();
      }
      TimeUnit.MILLISECONDS.sleep(
          isPatient ? Limits.ROLL_CALL_PATIENT_MILLIS : Limits.ROLL_CALL_MILLIS);
    }
    reason = null;
    return !closed;
  }

  private boolean mayStart() throws InterruptedException {
    MemberSurvey survey = survey(Disk.BLANK);
    reason = survey.advice();
    if (survey.isNewCluster()) {
      LOG.info("no member holds data: a new cluster begins");
      return true;
    }
    List<String> holders = survey.members(Disk.HOLDS_DATA);
    if (survey.isReturnToTheOnlyOther() || peers.answerStrictRead(holders)) {
      LOG.info("{} hold all that was acknowledged: this node joins them", holders);
      return true;
    }
    return false;
  }

  /**
   * To be called when the engine has started. From now on a node that is left alone with its data
   * says so.
   *
   * @param hasDataAndNoLeader how this node is, asked regularly
   */
  public void started(BooleanSupplier hasDataAndNoLeader) {
    blank = false;
    looks.scheduleWithFixedDelay(
        () -> look(hasDataAndNoLeader),
        Limits.ROLL_CALL_PATIENT_MILLIS,
        Limits.ROLL_CALL_PATIENT_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  private void look(BooleanSupplier hasDataAndNoLeader) {
    try {
      MemberSurvey survey = hasDataAndNoLeader.getAsBoolean() ? survey(Disk.HOLDS_DATA) : null;
      boolean isMissingOthers =
          survey != null && !survey.members(Disk.BLANK).isEmpty() && !survey.canElectALeader();
      reason = isMissingOthers ? survey.advice() : null;
      log();
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      // Thrown on, it would end all further looks.
      LOG.warn("the others could not be asked what they hold", e);
    }
  }

  private MemberSurvey survey(Disk own) throws InterruptedException {
    Map<String, Disk> disks = peers.disks();
    disks.put(nodeId, own);
    return MemberSurvey.of(disks, neverHeldData);
  }

  private void log() {
    if (reason != null && !reason.equals(logged)) {
      LOG.warn("{}", reason);
    }
    logged = reason;
  }

  /** Whether this node holds nothing and has not started its engine. Any thread. */
  public boolean isBlank() {
    return blank;
  }

  /** Whom this node waits for, and what to do; null while there is nothing to do. Any thread. */
  public String reason() {
    return reason;
  }

  @Override
  public void close() {
    closed = true;
    looks.shutdownNow();
    peers.close();
  }
}
