package io.rialto.node.raft.jars;

import io.rialto.files.DurableFiles;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.directory.DataFile;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.proto.cluster.JarReport;
import io.rialto.proto.cluster.JarTakeover;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a fixed jar take over at an entry that the jar in force could not finish.
 *
 * <p>A node that is started with another jar than the one in force waits before such an entry. It
 * first promises, durably, to apply the entry only as the members agree. It goes on when a member
 * has applied the entry, with the jar that this member used; or when every member waits there with
 * the same jar, and so has shown that it never applied the entry. The takeover is stored once that
 * jar has succeeded, ahead of any effect.
 *
 * <p>Two members cannot choose differently: a process has one jar, and only chooses after seeing
 * the other one wait with that jar. Each would have had to see a process of the other that ended
 * before its own began.
 *
 * <p>The apply thread calls {@link #admit} and {@link #applied}; any thread may ask.
 *
 * <p>Sometimes only the former leader knows which entry halts, so a starting node waits up to 30 s
 * to hear from every member. A node cannot tell why it did not finish an entry: if all were killed
 * during one and then start with a new jar, that jar takes over in the same way. The record of what
 * a node has applied is not fsynced for each entry, so after a power failure the nodes must first
 * start with the old jar.
 */
public final class TakeoverGate {
  /** How often a node that waits at a halting entry asks the other members. */
  private static final long TAKEOVER_LOOK_MILLIS = 100;

  /** How long a node that starts with another jar waits to hear of a halt from every member. */
  static final long TAKEOVER_START_MILLIS_MAX = 30_000;

  private static final Logger LOG = LoggerFactory.getLogger(TakeoverGate.class);
  private static final String INFORMED = DataFile.TAKEOVERS_INFORMED.fileName();

  private final Path directory;
  private final HostedMachine machine;
  private final Code configured;
  private final Membership membership;
  private final List<Member> firstOthers;
  private final ApplyProgress progress;
  private final NodeClock clock;
  private final long startedNanos;

  /** Where the previous process ended, or 0. */
  private final long haltedIndex;

  /** Entries at which some member's previous process ended. */
  private final Set<Long> suspects = new LinkedHashSet<>();

  private volatile JarPeers peers;
  private volatile long waitingIndex;
  private volatile String waits;
  private boolean hasAsked;
  private boolean isTakingOver;
  private long comparedIndex;
  private Optional<String> incompatibility = Optional.empty();

  /**
   * Opens a node's records.
   *
   * @param machine has a jar, and the takeovers of this data directory
   */
  public TakeoverGate(Path directory, HostedMachine machine, Membership membership, NodeClock clock)
      throws IOException {
    this.clock = clock;
    this.startedNanos = clock.nanos();
    this.directory = directory;
    this.machine = machine;
    this.configured = machine.code().orElseThrow();
    this.membership = membership;
    this.firstOthers = membership.others();
    this.progress = new ApplyProgress(directory);
    this.haltedIndex = Math.max(progress.unfinishedIndex(), progress.heldIndex());
    suspects.add(haltedIndex);
  }

  /** Until this is called, no other member answers. */
  public void connect(JarPeers others) {
    peers = others;
  }

  /**
   * Blocks until an entry may be applied.
   *
   * @param isWanted false once the node stops, or installs a snapshot
   * @return the entry as it is to be applied; empty if it is not wanted any more
   */
  public Optional<Entry> admit(Entry entry, Standing state, BooleanSupplier isWanted)
      throws IOException, InterruptedException {
    long index = entry.index();
    if (index <= progress.appliedIndex()) {
      return Optional.of(entry);
    }
    boolean switches = entry.code() != null && entry.code().isLast();
    String inForce = switches ? entry.code().digest() : state.codeDigest();
    isTakingOver = false;
    while (!inForce.isEmpty() && !mayGoOn(entry, inForce, state)) {
      if (!isWanted.getAsBoolean()) {
        waits = null;
        return Optional.empty();
      }
      TimeUnit.MILLISECONDS.sleep(TAKEOVER_LOOK_MILLIS);
    }
    waits = null;
    progress.begin(index);
    return Optional.of(isTakingOver ? machine.takenOver(entry) : entry);
  }

  /**
   * Why a replayed entry shows that the state differs from what this node once answered; null if it
   * does not.
   */
  public String contradiction(EntryResult result, String digest) {
    return digest.isEmpty()
            || result.index() != progress.appliedIndex()
            || Arrays.equals(result.hash(), progress.hash())
        ? null
        : "replayed up to entry %d, jar %s gives another state than it did before the restart"
            .formatted(result.index(), Code.abbreviated(digest));
  }

  /** An entry has been computed; nothing of it is stored or answered before this returns. */
  public void applied(EntryResult result) throws IOException {
    if (result.index() > progress.appliedIndex()) {
      if (isTakingOver) {
        machine.takeovers().keep(directory, result.index(), configured);
        LOG.warn("jar {} has taken over at entry {}", configured, result.index());
      }
      progress.applied(result.index(), result.hash());
    }
  }

  private boolean mayGoOn(Entry entry, String inForce, Standing state)
      throws IOException, InterruptedException {
    long index = entry.index();
    boolean hasOtherJar = !configured.digest().equals(inForce);
    if (!hasAsked && (hasOtherJar || haltedIndex != 0 || !isInformed())) {
      hasAsked = askAtStart(hasOtherJar);
      if (!hasAsked) {
        return waitFor("waits for the other members to say whether an entry has halted them");
      }
    }
    boolean isInQuestion =
        progress.heldIndex() == index || (hasOtherJar && suspects.contains(index));
    return !isInQuestion
        || machine.takeovers().at(index).isPresent()
        || agree(entry, inForce, state);
  }

  /** Whether this directory knows the takeovers from before it was made. */
  private boolean isInformed() {
    return Files.exists(Takeovers.directory(directory).resolve(INFORMED));
  }

  /** The first members too: a newcomer's log may begin with members that are long gone. */
  private boolean askAtStart(boolean hasOtherJar) throws IOException, InterruptedException {
    Set<Member> others = new LinkedHashSet<>(firstOthers);
    others.addAll(membership.others());
    Map<Member, JarReport> reports = ask(others);
    reports.values().forEach(report -> suspects.add(report.getHaltedLogIndex()));
    if (!learn(reports) || (hasOtherJar && isWorthWaitingFor(reports.keySet()))) {
      return false;
    }
    // A majority of new directories is a new cluster, or a restored one.
    if (!isInformed()
        && (reports.values().stream().anyMatch(JarReport::getInformed)
            || reports.size() + 1 > (firstOthers.size() + 1) / 2)) {
      DurableFiles.write(
          DurableFiles.createDirectories(Takeovers.directory(directory)).resolve(INFORMED),
          "This node has asked the others for earlier takeovers.\n");
    }
    return isInformed();
  }

  /**
   * A leader can halt before any follower has begun the entry. Then it alone knows that the entry
   * halts, and it may be the last to start.
   */
  private boolean isWorthWaitingFor(Set<Member> answered) {
    return !answered.containsAll(firstOthers)
        && !answered.containsAll(membership.others())
        && clock.nanos() - startedNanos < TimeUnit.MILLISECONDS.toNanos(TAKEOVER_START_MILLIS_MAX);
  }

  private Map<Member, JarReport> ask(Set<Member> others) throws InterruptedException {
    JarPeers connected = peers;
    return connected == null ? Map.of() : connected.ask(others);
  }

  /** Stores the takeovers that others report; false if one could not be fetched. */
  private boolean learn(Map<Member, JarReport> reports) throws IOException {
    Set<Long> missing = new LinkedHashSet<>();
    for (Map.Entry<Member, JarReport> report : reports.entrySet()) {
      for (JarTakeover takeover : report.getValue().getTakeoversList()) {
        long index = takeover.getLogIndex();
        if (machine.takeovers().at(index).isEmpty()) {
          Optional<Code> jar = fetch(report.getKey(), takeover);
          if (jar.isPresent()) {
            machine.takeovers().keep(directory, index, jar.get());
            missing.remove(index);
          } else {
            missing.add(index);
          }
        }
      }
    }
    return missing.isEmpty();
  }

  private Optional<Code> fetch(Member member, JarTakeover takeover) {
    if (takeover.getDigest().equals(configured.digest())) {
      return Optional.of(configured);
    }
    try {
      return Optional.of(new Code(peers.fetch(member, takeover.getLogIndex())))
          .filter(jar -> jar.digest().equals(takeover.getDigest()));
    } catch (IOException e) {
      LOG.warn("{} does not give jar {}: {}", member.id(), takeover.getDigest(), e.getMessage());
      return Optional.empty();
    }
  }

  private boolean agree(Entry entry, String inForce, Standing state)
      throws IOException, InterruptedException {
    long index = entry.index();
    if (progress.heldIndex() != index) {
      progress.hold(index);
    }
    Optional<String> unfit =
        machine.whyUnfitFor(state.machine(), Math.max(state.rowForm(), entry.rowForm()));
    if (unfit.isEmpty() && !configured.digest().equals(inForce)) {
      unfit = incompatibility(index);
    }
    waitingIndex = unfit.isEmpty() ? index : 0;
    Map<Member, JarReport> reports = ask(new LinkedHashSet<>(membership.others()));
    if (!learn(reports)) {
      return waitFor("waits for the jar that took over at entry " + index);
    }
    if (machine.takeovers().at(index).isPresent()) {
      return true;
    }
    List<String> missing = new ArrayList<>(unfit.stream().toList());
    for (Member other : membership.others()) {
      JarReport report = reports.get(other);
      if (report == null) {
        missing.add(other.id() + " does not answer");
      } else if (report.getAppliedLogIndex() >= index) {
        LOG.info(
            "{} has applied entry {}, so jar {} cannot take over there. If the entry halts this node"
                + " again, see docs/operating/state-machines.md",
            other.id(),
            index,
            configured);
        return true;
      } else if (!report.getConfiguredDigest().equals(configured.digest())) {
        missing.add(other.id() + " has jar " + Code.abbreviated(report.getConfiguredDigest()));
      } else if (report.getWaitingLogIndex() != index) {
        missing.add(other.id() + " does not wait at that entry (restart it if it hangs)");
      }
    }
    if (membership.isReadReplica()) {
      // The voters do not ask it, so they could choose differently afterwards.
      missing.add("a read replica waits until a voter has applied the entry");
    }
    isTakingOver = missing.isEmpty() && !configured.digest().equals(inForce);
    return missing.isEmpty()
        || waitFor(
            "jar %s takes over at entry %d once every member waits there with it: %s"
                .formatted(configured, index, String.join("; ", missing)));
  }

  /** Compares once for an entry, since that loads the jar. */
  private Optional<String> incompatibility(long index) {
    if (comparedIndex != index) {
      incompatibility = machine.whyNoTakeover();
      comparedIndex = index;
    }
    return incompatibility;
  }

  private boolean waitFor(String reason) {
    if (!reason.equals(waits)) {
      LOG.warn("{}", reason);
    }
    waits = reason;
    return false;
  }

  /** What the node waits for before an entry; null if it does not wait. */
  public String waits() {
    return waits;
  }

  /** What the other members are told. */
  public JarReport report() {
    // Before the takeovers: whoever sees an entry applied must see its takeover too.
    long appliedIndex = progress.appliedIndex();
    JarReport.Builder report =
        JarReport.newBuilder()
            .setClusterId(membership.clusterId())
            .setNodeId(membership.nodeId())
            .setConfiguredDigest(configured.digest())
            .setAppliedLogIndex(appliedIndex)
            .setHaltedLogIndex(haltedIndex > appliedIndex ? haltedIndex : 0)
            .setWaitingLogIndex(waitingIndex)
            .setInformed(isInformed());
    machine
        .takeovers()
        .all()
        .forEach(
            one ->
                report.addTakeoversBuilder().setLogIndex(one.logIndex()).setDigest(one.digest()));
    return report.build();
  }

  public String clusterId() {
    return membership.clusterId();
  }

  public Takeovers takeovers() {
    return machine.takeovers();
  }

  /** The node stops, and a snapshot holds all up to this entry. */
  public void close(long snapshotIndex) throws IOException {
    progress.stopped(snapshotIndex);
    progress.close();
  }

  /** For a node that never started: the record of its previous stop stays as it is. */
  public void closeUnused() throws IOException {
    progress.close();
  }
}
