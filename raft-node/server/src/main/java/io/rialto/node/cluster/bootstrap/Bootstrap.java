package io.rialto.node.cluster.bootstrap;

import io.grpc.Channel;
import io.rialto.node.cluster.bootstrap.MemberSurvey.Disk;
import io.rialto.node.directory.Floor;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.process.Schedulers;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node without a log from taking part until that can cost nothing that was acknowledged:
 * when all members are empty and it has a {@link BootstrapPermit}, or when it has a {@link Floor}.
 * And lets a node that has data say so when it is left alone with it.
 *
 * <p>A node that joins gets a floor too. It may be a voter that has lost its log, or have the id
 * and address of a former one.
 */
public final class Bootstrap implements AutoCloseable {
  /** Once an empty node has waited for so long, it says so in its log, and asks less often. */
  private static final long ROLL_CALL_PATIENCE_MILLIS = 5_000;

  /** This often, then; and a node that knows no leader looks so often whether others wait. */
  private static final long ROLL_CALL_PATIENT_MILLIS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);
  private static final String JOINING = "joining: no leader answers";

  private final Membership membership;
  private final BootstrapPermit permit;
  private final List<String> joinEndpoints;
  private final String nodeId;
  private final boolean isNewcomer;
  private final Set<String> neverHeldData;
  private final PeerStatusClient peers;
  private final ScheduledExecutorService looks = Schedulers.daemon("rialto-birth");
  private volatile boolean blank;
  private volatile boolean closed;
  private volatile String reason;
  private String logged;

  /** Stores a floor durably, unless the voters at that entry show that the node must not start. */
  public interface FloorStore {
    void set(Floor floor, List<Member> voters) throws IOException, ForeignDirectoryException;
  }

  /**
   * @param neverHeldData members that need not answer, on the operator's word
   * @param joinEndpoints those of {@code --join}
   */
  public Bootstrap(
      Membership membership,
      BootstrapPermit permit,
      Set<String> neverHeldData,
      List<String> joinEndpoints,
      Transport transport) {
    this.membership = membership;
    this.permit = permit;
    this.joinEndpoints = joinEndpoints;
    this.nodeId = membership.nodeId();
    this.isNewcomer = membership.isNewcomer();
    this.neverHeldData = neverHeldData;
    peers = new PeerStatusClient(membership, transport);
  }

  /**
   * Blocks a node on an empty directory until it may start its engine, and sets its floor unless
   * the cluster is new.
   *
   * @return false if it is stopped before
   */
  public boolean await(FloorStore floors)
      throws InterruptedException, IOException, ForeignDirectoryException {
    blank = true;
    long start = System.nanoTime();
    while (!closed && !mayStart(floors)) {
      long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      boolean isPatient = waitedMillis >= ROLL_CALL_PATIENCE_MILLIS;
      if (isPatient) {
        log();
      }
      TimeUnit.MILLISECONDS.sleep(
          isPatient ? ROLL_CALL_PATIENT_MILLIS : BootstrapLimits.ROLL_CALL_MILLIS);
    }
    reason = null;
    return !closed;
  }

  private boolean mayStart(FloorStore floors)
      throws InterruptedException, IOException, ForeignDirectoryException {
    Map<String, Optional<NodeStatus>> statuses = peers.statuses();
    MemberSurvey survey = survey(statuses, Disk.BLANK);
    if (survey.isNewCluster() && !isNewcomer) {
      if (!permit.isGiven()) {
        reason = permit.refusal();
        return false;
      }
      LOG.info("no member holds data: a new cluster begins");
      membership.cluster().beginFounding();
      return true;
    }
    if (!survey.members(Disk.HOLDS_DATA).isEmpty()) {
      // Kept, it would begin a cluster if those members lost their data later.
      permit.expire();
    }
    MemberIncarnations incarnations = MemberIncarnations.of(statuses, membership.cluster());
    if (incarnations.objection().isPresent()) {
      reason = incarnations.objection().get();
      return false;
    }
    List<String> holders = new ArrayList<>(survey.members(Disk.HOLDS_DATA));
    holders.removeIf(incarnations::isStranger);
    peers.learnMoves(holders.stream().map(statuses::get).toList());
    Optional<OtherVoter> only = OtherVoter.among(of(holders, statuses), nodeId);
    reason =
        only.flatMap(OtherVoter::objection)
            .orElse(peers.withErrors(isNewcomer && holders.isEmpty() ? JOINING : survey.advice()));
    if (isNewcomer) {
      holders.addAll(survey.members(Disk.OTHERS_ONLY));
      holders.removeIf(incarnations::isStranger);
    }
    Optional<Floor> floor = only.flatMap(OtherVoter::floor);
    if (floor.isPresent()) {
      NodeStatus other = only.orElseThrow().status();
      floors.set(floor.get(), other.getMembersList().stream().map(JoinRecord::member).toList());
      membership.cluster().adopt(only.orElseThrow().incarnation());
    } else {
      floor = barrierFloor(of(holders, statuses), incarnations.chosen(), floors);
    }
    if (floor.isPresent()) {
      LOG.info(
          "{} hold all that was acknowledged: this node joins them, and needs entry {} of term {}",
          holders,
          floor.get().logIndex(),
          floor.get().term());
    }
    return floor.isPresent();
  }

  /** Empty unless the floor is both stored and announced. */
  private Optional<Floor> barrierFloor(
      List<NodeStatus> holders, long incarnation, FloorStore floors)
      throws IOException, ForeignDirectoryException {
    Optional<Channel> leader = peers.leader(holders);
    Optional<Barrier> barrier =
        leader
            .flatMap(node -> Barrier.commit(node, membership.cluster()))
            .filter(own -> !Incarnations.differ(own.incarnation(), incarnation));
    if (barrier.isEmpty()) {
      // The members of the time of its join may all have been replaced.
      peers.discover(joinEndpoints);
      return Optional.empty();
    }
    floors.set(barrier.get().floor(), barrier.get().voters());
    barrier.get().adopt(membership.cluster());
    return barrier
        .filter(own -> own.announce(leader.orElseThrow(), membership))
        .map(Barrier::floor);
  }

  private static List<NodeStatus> of(List<String> ids, Map<String, Optional<NodeStatus>> statuses) {
    return ids.stream().map(id -> statuses.get(id).orElseThrow()).toList();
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
        ROLL_CALL_PATIENT_MILLIS,
        ROLL_CALL_PATIENT_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  private void look(BooleanSupplier hasDataAndNoLeader) {
    try {
      MemberSurvey survey = null;
      if (hasDataAndNoLeader.getAsBoolean()) {
        Map<String, Optional<NodeStatus>> statuses = peers.statuses();
        // No leader tells a process that its member has moved on without it.
        peers.learnMoves(statuses.values());
        if (membership.moves().home().isPresent()) {
          peers.learnMoves(peers.statusesOfLaterVoters());
        }
        survey = survey(statuses, Disk.HOLDS_DATA);
      }
      boolean isMissingOthers =
          survey != null && !survey.members(Disk.BLANK).isEmpty() && !survey.canElectALeader();
      reason = isMissingOthers ? peers.withErrors(survey.advice()) : null;
      log();
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      // Thrown on, it would end all further looks.
      LOG.warn("the others could not be asked what they hold", e);
    }
  }

  private MemberSurvey survey(Map<String, Optional<NodeStatus>> statuses, Disk own) {
    Map<String, Disk> disks = new HashMap<>();
    statuses.forEach(
        (id, status) ->
            disks.put(id, status.map(told -> peers.disk(id, told)).orElse(Disk.SILENT)));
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

  /** Makes {@link #await} return false soon. Any thread. */
  public void cancel() {
    closed = true;
  }

  @Override
  public void close() {
    closed = true;
    looks.shutdownNow();
    peers.close();
  }
}
