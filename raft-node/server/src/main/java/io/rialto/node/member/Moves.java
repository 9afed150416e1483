package io.rialto.node.member;

import com.google.protobuf.InvalidProtocolBufferException;
import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.KnownAddresses;
import io.rialto.proto.cluster.MemberMove;
import io.rialto.ratis.KnownFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.CRC32C;

/**
 * The latest committed move of each member, as far as this node has heard, and the addresses at
 * which its own directory last took part. A node hears of a move from its log, from Raft requests
 * and from statuses, and stores it before it acts on it. {@code MovedStart} explains why moves are
 * safe. Thread-safe.
 *
 * <p>The file {@code addresses} holds a CRC-32C (4 bytes) and a {@link KnownAddresses} message. The
 * empty file {@code has-addresses} is written after the first one, so that its loss is noticed.
 */
public final class Moves {
  private final String clusterId;
  private final OwnCluster cluster;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  private volatile KnownAddresses known = KnownAddresses.getDefaultInstance();
  private volatile Set<String> overridden = Set.of();
  private Optional<KnownFile> file = Optional.empty();
  private boolean wasDamaged;

  Moves(String clusterId, OwnCluster cluster) {
    this.clusterId = clusterId;
    this.cluster = cluster;
  }

  /**
   * Begins with what the data directory holds, and stores each change there. Writes nothing now.
   *
   * @param overriddenIds members whose moves yield to the command line
   */
  public synchronized void open(Path directory, Set<String> overriddenIds) throws IOException {
    overridden = Set.copyOf(overriddenIds);
    Path path = DataFile.ADDRESSES.in(directory);
    file = Optional.of(new KnownFile(path));
    if (Files.exists(path)) {
      Optional<KnownAddresses> stored = parse(Files.readAllBytes(path));
      wasDamaged = stored.isEmpty();
      // A restore or a recovery gives the cluster a new id.
      known = stored.filter(own -> own.getClusterId().equals(clusterId)).orElse(known);
    } else {
      wasDamaged = Files.exists(DataFile.HAS_ADDRESSES.in(directory));
    }
    listeners.forEach(Runnable::run);
  }

  private static Optional<KnownAddresses> parse(byte[] stored) {
    try {
      int start = Math.min(Integer.BYTES, stored.length);
      byte[] content = Arrays.copyOfRange(stored, start, stored.length);
      return Arrays.equals(stored, withChecksum(content))
          ? Optional.of(KnownAddresses.parseFrom(content))
          : Optional.empty();
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }

  private static byte[] withChecksum(byte[] content) {
    CRC32C checksum = new CRC32C();
    checksum.update(content);
    return ByteBuffer.allocate(Integer.BYTES + content.length)
        .putInt((int) checksum.getValue())
        .put(content)
        .array();
  }

  /** Empty until it is opened. */
  public synchronized Optional<KnownFile> file() {
    return file;
  }

  /**
   * Whether the file was damaged or lost at the start, so that this node may have forgotten moves.
   */
  public synchronized boolean wasDamaged() {
    return wasDamaged;
  }

  /** Runs after each change of the moves, on the thread that has learnt of it. Must not block. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Whether the command line has the last word on some member's addresses. */
  public boolean areOverridden() {
    return !overridden.isEmpty();
  }

  /** By id, with those that are overridden. */
  public List<MemberMove> all() {
    return known.getMovesList().stream().filter(this::isOfThisCluster).toList();
  }

  /**
   * The same list until it changes. It may have moves of another incarnation, which nobody takes.
   */
  public List<MemberMove> stored() {
    return known.getMovesList();
  }

  /** The member's latest move, whether it is overridden or not. */
  public Optional<MemberMove> recorded(String id) {
    for (MemberMove move : known.getMovesList()) {
      if (move.getMember().getNodeId().equals(id) && isOfThisCluster(move)) {
        return Optional.of(move);
      }
    }
    return Optional.empty();
  }

  /** The member's latest move, unless it is overridden. */
  public Optional<MemberMove> inForce(String id) {
    return overridden.contains(id) ? Optional.empty() : recorded(id);
  }

  /** Where that move has taken the member. */
  public Optional<Member> addressOf(String id) {
    return inForce(id).map(move -> Member.of(move.getMember()));
  }

  private boolean isOfThisCluster(MemberMove move) {
    return move.getClusterId().equals(clusterId)
        && !Incarnations.differ(move.getClusterLife(), cluster.incarnation());
  }

  /** Takes committed moves, and keeps those that are new. They are on the disk then. */
  public synchronized void learn(List<MemberMove> moves) throws IOException {
    Map<String, MemberMove> latest = new TreeMap<>();
    all().forEach(move -> latest.put(move.getMember().getNodeId(), move));
    moves.stream()
        .filter(this::isOfThisCluster)
        .forEach(move -> latest.merge(move.getMember().getNodeId(), move, Moves::later));
    if (!List.copyOf(latest.values()).equals(all())) {
      store(known.toBuilder().clearMoves().addAllMoves(latest.values()));
      listeners.forEach(Runnable::run);
    }
  }

  private static MemberMove later(MemberMove one, MemberMove other) {
    return other.getLogIndex() > one.getLogIndex() ? other : one;
  }

  /** Where this directory last took part. Empty before storage format 10. */
  public Optional<Member> home() {
    KnownAddresses now = known;
    return now.hasHome() ? Optional.of(Member.of(now.getHome())) : Optional.empty();
  }

  /** Whether this node's latest move asks for a vote floor that this directory has not taken. */
  public boolean lacksFloor(String ownId) {
    return inForce(ownId)
        .filter(move -> move.getNeedsFloor() && move.getLogIndex() > known.getHomeLogIndex())
        .isPresent();
  }

  /** Why a directory may not run, whose member has moved without it. */
  public static String leftBehind(Member moved) {
    return moved.id()
        + " has moved to "
        + moved.addresses()
        + ", and this data directory has not moved along. If the node there has a copy, delete this"
        + " one. Otherwise start this one there, with --move-to "
        + moved.addresses();
  }

  /** This directory takes part at these addresses, and has the floor that its moves ask for. */
  public synchronized void settle(Member self) throws IOException {
    long index = recorded(self.id()).map(MemberMove::getLogIndex).orElse(0L);
    store(known.toBuilder().setHome(self.toProto()).setHomeLogIndex(index));
    wasDamaged = false;
  }

  /** The same for a running node's first time. It stands in for no floor. */
  public synchronized void settleIfNew(Member self) throws IOException {
    if (!known.hasHome()) {
      store(known.toBuilder().setHome(self.toProto()));
    }
  }

  private void store(KnownAddresses.Builder next) throws IOException {
    KnownAddresses built = next.setClusterId(clusterId).build();
    // Until the node has settled, a restart must find the damage again.
    if (file.isPresent() && (built.hasHome() || !wasDamaged)) {
      file.get().write(withChecksum(built.toByteArray()));
      Path witness = DataFile.HAS_ADDRESSES.in(file.get().path().getParent());
      if (Files.notExists(witness)) {
        DurableFiles.write(witness, "");
      }
    }
    known = built;
  }
}
