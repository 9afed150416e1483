package io.rialto.node.cluster.move;

import io.grpc.ManagedChannel;
import io.rialto.node.cluster.bootstrap.Barrier;
import io.rialto.node.cluster.bootstrap.BootstrapLimits;
import io.rialto.node.cluster.bootstrap.OtherVoter;
import io.rialto.node.cluster.bootstrap.PeerClient;
import io.rialto.node.directory.Floor;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.Moves;
import io.rialto.node.member.RunningMark;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a voter whose directory has come to a new Raft address from taking part, until the others
 * look for it there. The directory may be a stale copy, so the node then takes a vote floor, as an
 * empty one does. Only in a renumbering, which has no leader, it starts without one, and only on
 * the directory of a clean stop. docs/operating/members.md has the operator's side.
 *
 * <h2>The states of a voter's directory</h2>
 *
 * <ul>
 *   <li><b>At home.</b> The file {@code addresses} ({@link Moves}) has the moves that the node
 *       knows, and its home: the addresses at which the directory last took part. A start there is
 *       an ordinary one, also after a crash. A start at another Raft address leads to
 *       <i>waiting</i>. So does one with a move of its own that names another address or asks for a
 *       floor that it has not taken, or with that file damaged or lost. If the running node hears
 *       of such a move, it is <i>left behind</i>.
 *   <li><b>Waiting.</b> Ratis does not run, so the node neither votes nor stands for election. Its
 *       Raft port accepts connections and closes them, so that voters can test whether they reach
 *       it. It stores the moves that it hears of, but no new home, so after a crash it waits again.
 *       A leader whose status has the node at this address leads to <i>taking a floor</i>. The
 *       other ways out are under "Without a leader".
 *   <li><b>Taking a floor.</b> The node has the leader commit a {@link Barrier}, an entry that the
 *       node has no part in. It stores that as its vote floor in {@code LOG_INCOMPLETE}, announces
 *       it, and only then stores its new home. A failure or a crash before that leads back to
 *       <i>waiting</i> and to another barrier; the higher floor stays. Afterwards it is <i>at
 *       home</i>, and starts Ratis.
 *   <li><b>Left behind.</b> The node has stored the move, and exits with code 20. Its old options
 *       are refused from then on. A start with {@code --move-to} leads to <i>waiting</i>.
 * </ul>
 *
 * <p>While the node waits, the operator asks for the move. The leader ({@code MoveCalls}) refuses
 * if another process answers as that member, if the node at the new address has another id, cluster
 * or incarnation, or if a running voter cannot connect to it. Otherwise the other voters commit the
 * move as an ordinary log entry; the Raft configuration does not change. Every node that learns of
 * it stores it, connects to the new address, and ignores any reply from the old one. It learns from
 * its log and from every Raft request ({@code MoveGossip}), so a node that was down, or joins
 * later, has the move before it handles its first request. A node without a leader also asks the
 * others.
 *
 * <h2>What can go wrong</h2>
 *
 * <p>A move gives a member new addresses, and keeps its id and its data. The leader can rule out
 * neither of two dangers. The old process may still run, and only be partitioned, so that two
 * processes would vote as one member. And the directory may have been copied before the member
 * acknowledged its last entries, so that it could help to elect a leader that lacks them. So the
 * other voters first agree to ignore the old address, and the new process is treated like a node
 * that has lost its disk.
 *
 * <h2>Why it is safe</h2>
 *
 * <p>The leader writes the barrier after it has stopped using the old address, and commits it while
 * Ratis does not run at the new one. So a quorum without the member has the barrier, and each of
 * those nodes knows the move. The old process gets no further entry from them, so its log ends
 * below the barrier. It cannot be elected, and its vote cannot elect a node that lacks the barrier.
 * A stale copy votes for no log that ends below the barrier, and every log that reaches the barrier
 * holds all that the member has acknowledged. That is the argument for a rebuilt node in
 * docs/concepts/vote-floor.md.
 *
 * <p>The floors that the member has announced at its former address count at the new one too. A
 * move belongs to one cluster id and incarnation, so a restore or a recovery forgets all moves.
 *
 * <h2>Without a leader</h2>
 *
 * <p>Only a quorum without the moving node can commit a barrier. There is none in a cluster of one
 * or two voters, nor when most nodes move at once. The node then starts without a barrier, and the
 * operator records the addresses afterwards. A directory with a {@link RunningMark} never starts
 * without a floor. But a copy cannot know whether it was made during the stop, or whether its
 * original has run since.
 *
 * <ul>
 *   <li>The only voter starts at once, on the directory of a clean stop. A copy of the running node
 *       is refused. If the original ran again after the copy was made, what the copy lacks is lost.
 *   <li>One of two voters starts when the other has the new address in its {@code --members}.
 *       Nothing is lost, because the end of the {@link OtherVoter}'s log becomes the floor.
 *   <li>A quorum that moves at once starts when its nodes have each other's new addresses in {@code
 *       --members}, and none knows a leader. They take no floor. A copy of a running node waits for
 *       a leader among the others instead. If an original ran again after its copy was made, the
 *       copy and another voter that lacks the same commands can elect a leader without them.
 * </ul>
 *
 * <p>In the last two cases, every voter needs {@code --override-moves} if any member has moved
 * before. Without that option a moved node also keeps waiting wherever it cannot tell whether the
 * others will still elect a leader: if the quorum needs a voter that has stayed at its address, if
 * nodes were restarted during a renumbering before it had a leader, or if a node that the quorum
 * needs has lost its record of moves. A directory from the time of one voter waits for a floor even
 * with the option, because it would elect itself. It waits only once it knows of another voter, so
 * the operator must name the current voters in its {@code --members} or {@code --join}.
 *
 * <h2>What cannot be detected</h2>
 *
 * <ul>
 *   <li>A clone that runs with the member's own addresses cannot be told from the member.
 *   <li>If the operator only edits {@code --members} on every node, the move is not recorded. The
 *       moved node takes a floor, but a voter that was down, and returns with its old options,
 *       would still count the old process.
 *   <li>Clones of a quorum that are renumbered together form a second cluster, unless one of them
 *       reaches the first.
 * </ul>
 *
 * <p>A node whose record of moves is damaged or lost learns them again while it waits. If it has
 * moved itself, its log names the {@code --move-to} with which to start it once.
 */
public final class MovedStart implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MovedStart.class);

  private final Membership membership;
  private final Moves moves;
  private final Member self;
  private final RunningMark running;
  private final PeerClient peers;
  private final List<String> joinEndpoints;

  /** The voters to ask, by id: those of this directory, and those that the others name. */
  private final Map<String, Member> asked = new TreeMap<>();

  private boolean isSole;
  private volatile Optional<PortHolder> raftPort = Optional.empty();
  private volatile boolean isWaiting;
  private volatile boolean isRenumbering;
  private volatile boolean isClosed;
  private volatile String reason;

  /** Stores a floor durably. */
  public interface FloorStore {
    void set(Floor floor) throws IOException;
  }

  public MovedStart(
      Membership membership, RunningMark running, List<String> joinEndpoints, Transport transport) {
    this.running = running;
    this.joinEndpoints = joinEndpoints;
    this.membership = membership;
    this.moves = membership.moves();
    this.self = membership.self();
    this.peers = new PeerClient(transport);
  }

  /**
   * Whether a voter with data has to wait.
   *
   * @param isAsked whether the operator has said that it moves, which counts only if the directory
   *     does not know where it was
   */
  public static boolean isDue(Membership membership, boolean isAsked) {
    Moves moves = membership.moves();
    return moves.wasDamaged()
        || hasNewAddress(membership, isAsked)
        || moves.lacksFloor(membership.nodeId())
        || !isWhereRecorded(membership);
  }

  /** Whether the directory last took part elsewhere; {@code isAsked} as for {@link #isDue}. */
  private static boolean hasNewAddress(Membership membership, boolean isAsked) {
    Member self = membership.self();
    return membership.moves().home().map(home -> !home.raft().equals(self.raft())).orElse(isAsked);
  }

  private static boolean isWhereRecorded(Membership membership) {
    Member self = membership.self();
    return membership.moves().addressOf(self.id()).orElse(self).raft().equals(self.raft());
  }

  /** From now on the node's status says that it waits, and voters can try its Raft port. */
  public void begin() throws IOException {
    raftPort = Optional.of(new PortHolder(membership.listening().raft()));
    isWaiting = true;
    reason = self.id() + " has a new address, and asks the other voters";
  }

  /**
   * Blocks until Ratis may start.
   *
   * @param others the other voters, as the directory has them
   * @param isSole whether the directory has this node as the only voter
   * @return false if the node is stopped before
   * @throws ForeignDirectoryException if it has nobody to ask, and may be a running node's copy
   */
  public boolean await(List<Member> others, boolean isSole, FloorStore floors)
      throws InterruptedException, IOException, ForeignDirectoryException {
    this.isSole = isSole;
    others.forEach(this::meet);
    // A joined node's list is from its join, and may have only voters that were removed since.
    if (!isSole || !membership.isNewcomer()) {
      membership.others().forEach(this::meet);
    }
    String logged = null;
    while (!isClosed && !mayStart(floors)) {
      if (!reason.equals(logged)) {
        LOG.warn("{}", reason);
        logged = reason;
      }
      TimeUnit.MILLISECONDS.sleep(BootstrapLimits.ROLL_CALL_MILLIS);
    }
    peers.disconnect();
    if (isClosed) {
      return false;
    }
    if (asked.isEmpty()) {
      running.requireCleanStopIfMoved();
    }
    moves.settle(self);
    isWaiting = false;
    reason = null;
    raftPort.ifPresent(PortHolder::close);
    return true;
  }

  private void meet(Member voter) {
    if (!voter.id().equals(self.id())) {
      asked.putIfAbsent(voter.id(), voter);
    }
  }

  private boolean mayStart(FloorStore floors) throws IOException {
    List<NodeStatus> statuses = statuses();
    if (asked.isEmpty()) {
      return true;
    }
    Optional<NodeStatus> leader =
        statuses.stream()
            .filter(status -> status.getRole() == Role.LEADER)
            .max(Comparator.comparingLong(NodeStatus::getTerm));
    boolean mayBeStale = running.isFromElsewhere();
    isRenumbering = mayRenumber() && !mayBeStale && leader.isEmpty();
    if (leader.isPresent()) {
      return tookBarrier(leader.get(), statuses, floors);
    }
    reason =
        self.id()
            + " has a new address, and waits for a leader among "
            + String.join(", ", asked.keySet())
            + ". If they run and cannot elect one without this node, see"
            + " docs/operating/members.md#"
            + (asked.size() == 1 ? "one-or-two-voters" : "renumbering-a-cluster")
            + (mayBeStale && mayRenumber()
                ? ". It joins no renumbering, because " + running.doubt()
                : "");
    if (!isWhereRecorded(membership)) {
      return false;
    }
    List<NodeStatus> agreeing = statuses.stream().filter(this::looksHere).toList();
    Optional<OtherVoter> only =
        OtherVoter.among(agreeing, self.id()).filter(other -> !other.status().getMoving());
    if (only.isPresent()) {
      isRenumbering = false;
      return tookFloorOf(only.get(), floors);
    }
    boolean mayStart =
        isRenumbering
            && statuses.stream().allMatch(status -> status.getLeaderId().isEmpty())
            && isRenumbered(agreeing);
    if (mayStart) {
      LOG.warn(
          "a quorum has new addresses, so {} starts without a vote floor. Record them with `rialto"
              + " cluster move --keep-data`",
          self.id());
    }
    return mayStart;
  }

  /**
   * Whether this node may start without a floor if a quorum does. A directory from the time of one
   * voter never may, because it would elect itself. A node that waits only since it has lost its
   * record of moves is no evidence that a quorum moves.
   */
  private boolean mayRenumber() {
    return !isSole
        && (moves.areOverridden() || (moves.inForce(self.id()).isEmpty() && !moves.wasDamaged()));
  }

  private boolean tookFloorOf(OtherVoter only, FloorStore floors) throws IOException {
    Optional<Floor> floor = only.floor();
    if (floor.isPresent()) {
      floors.set(floor.get());
    }
    only.objection()
        .ifPresent(
            why ->
                reason =
                    why + ". If it waits for this node, start this one at its old address first");
    return floor.isPresent();
  }

  /**
   * Whether a quorum moves at once, so that the others could never commit a barrier. A voter that
   * has stayed in its place counts only on the operator's word: those may yet elect a leader.
   */
  private boolean isRenumbered(List<NodeStatus> agreeing) {
    boolean isForced = moves.areOverridden();
    long others = agreeing.stream().filter(it -> isForced || it.getRenumbering()).count();
    return 2 * (others + 1) > asked.size() + 1;
  }

  /** The barrier follows the status, so the leader has committed it without the old address. */
  private boolean tookBarrier(NodeStatus leader, List<NodeStatus> statuses, FloorStore floors)
      throws IOException {
    String id = leader.getNodeId();
    // Without a recorded move, a voter with other --members would go on counting the old process.
    boolean isKnown =
        moves
            .inForce(self.id())
            .map(leader.getMovesList()::contains)
            .orElseGet(() -> statuses.stream().allMatch(this::looksHere));
    if (!looksHere(leader) || !isKnown) {
      reason =
          whereItWaits()
              + " To move it here, run `rialto cluster move "
              + self.id()
              + " --keep-data --to "
              + self.addresses()
              + "`";
      return false;
    }
    var channel = peers.channel(membership.locate(asked.get(id)));
    Optional<Barrier> barrier =
        Barrier.commit(channel, membership.cluster()).filter(own -> own.term() == leader.getTerm());
    reason = self.id() + " has moved, and waits for the other voters to commit an entry";
    if (barrier.isEmpty()) {
      return false;
    }
    floors.set(barrier.get().floor());
    if (!barrier.get().announce(channel, membership)) {
      return false;
    }
    LOG.info(
        "this node takes part at {}, and needs entry {} of term {}",
        self.addresses(),
        barrier.get().logIndex(),
        barrier.get().term());
    return true;
  }

  /** Options from before a recorded move bring a node here too. */
  private String whereItWaits() {
    return moves
        .addressOf(self.id())
        .filter(recorded -> !recorded.raft().equals(self.raft()))
        .map(
            recorded ->
                "the cluster has %s at %2$s. If that is right, restart it with --move-to %2$s."
                    .formatted(self.id(), recorded.addresses()))
        .orElse(self.id() + " waits at a new address.");
  }

  /** Whether that node sends this one's Raft requests here. */
  private boolean looksHere(NodeStatus status) {
    return status.getMembersList().stream()
        .anyMatch(
            member ->
                member.getNodeId().equals(self.id())
                    && member.getRaftEndpoint().equals(self.raft().toString()));
  }

  /** Of the voters that answer. */
  private List<NodeStatus> statuses() throws IOException {
    for (String endpoint : joinEndpoints) {
      // All the voters that this directory knows may have moved or been replaced.
      status(endpoint);
    }
    List<NodeStatus> statuses = new ArrayList<>();
    for (Member voter : List.copyOf(asked.values())) {
      status(membership.locate(voter).service().toString())
          .filter(told -> told.getNodeId().equals(voter.id()))
          .ifPresent(statuses::add);
    }
    return statuses;
  }

  /**
   * Empty unless another node of this cluster answers. Learns the moves and voters that it knows.
   */
  private Optional<NodeStatus> status(String endpoint) throws IOException {
    ManagedChannel channel = peers.channel(endpoint);
    channel.resetConnectBackoff();
    Optional<NodeStatus> status =
        PeerClient.status(endpoint, channel, BootstrapLimits.ROLL_CALL_ANSWER_MILLIS_MAX)
            .filter(told -> !isClosed && membership.cluster().includes(told))
            .filter(told -> !told.getAdvertised().equals(self.toProto()));
    if (status.isPresent()) {
      moves.learn(status.get().getMovesList());
      status.get().getMembersList().stream().map(Member::of).forEach(this::meet);
    }
    return status;
  }

  /** Whether this node has data, and has not started Ratis because it has moved. Any thread. */
  public boolean isWaiting() {
    return isWaiting;
  }

  /** Whether it is ready to start without a floor beside a quorum, or has done so. Any thread. */
  public boolean isRenumbering() {
    return isRenumbering;
  }

  /** The cluster has had a leader since, so whoever moves now can get a barrier. Any thread. */
  public void leaderKnown() {
    isRenumbering = false;
  }

  /** What it waits for; null if nothing. Any thread. */
  public String reason() {
    return reason;
  }

  /** Makes {@link #await} return false soon. Any thread. */
  @Override
  public void close() {
    isClosed = true;
    raftPort.ifPresent(PortHolder::close);
    peers.disconnect();
  }
}
