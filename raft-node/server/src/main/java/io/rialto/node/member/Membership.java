package io.rialto.node.member;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which cluster a node belongs to, which of its members it is, and who they are: first what the
 * node was started with, then what its log says. Thread-safe.
 *
 * <p>A member's address is that of its latest recorded move, unless {@code --override-moves} and
 * {@code --members} name it. Otherwise it is that in this node's {@code --members}, and otherwise
 * the first one in the log: the one with which it joined, or that in the first leader's {@code
 * --members}. A joined node has no {@code --members}, and takes the client addresses from its
 * {@code joined.properties}. A node advertises the addresses of {@code --move-to}, or else of its
 * recorded move, or else those in its {@code --members} or with which it joined.
 */
public final class Membership {

  private final String clusterId;
  private final OwnCluster cluster;
  private final Moves moves;
  private volatile Member self;
  private volatile Optional<Member> listening = Optional.empty();
  private final List<Member> configured;
  private final boolean isNewcomer;
  private final boolean isReadReplica;
  private final Map<String, String> endpoints = new ConcurrentHashMap<>();

  /**
   * All members and newcomers since the start, by id: as the engine, which keeps an id's first
   * address.
   */
  private final Map<String, Member> met = new ConcurrentHashMap<>();

  /** The Raft address of each ID that the log named at startup. */
  private final Map<String, String> reserved = new ConcurrentHashMap<>();

  private volatile List<Member> members;
  private volatile List<Member> listeners = List.of();
  private volatile List<Member> readReplicas = List.of();

  /**
   * @param members all of them, with the node itself
   * @throws java.util.NoSuchElementException if the node is no member
   */
  public Membership(String clusterId, String nodeId, List<Member> members) {
    this(clusterId, find(members, nodeId), members, false, false);
  }

  private Membership(
      String clusterId,
      Member self,
      List<Member> members,
      boolean isNewcomer,
      boolean isReadReplica) {
    this.clusterId = clusterId;
    cluster = new OwnCluster(clusterId);
    this.self = self;
    this.isNewcomer = isNewcomer;
    this.isReadReplica = isReadReplica;
    configured = isNewcomer ? List.of() : List.copyOf(members);
    moves = new Moves(clusterId, cluster);
    become(members);
    moves.onChange(this::relocate);
  }

  /**
   * Of a node that the others have to take in.
   *
   * @param members those that are there
   */
  public static Membership ofNewcomer(String clusterId, Member self, List<Member> members) {
    return new Membership(clusterId, self, members, true, false);
  }

  /** Of a node that replicates the log of these members and never becomes one. */
  public static Membership ofReadReplica(String clusterId, Member self, List<Member> members) {
    return new Membership(clusterId, self, members, true, true);
  }

  private static Member find(List<Member> members, String id) {
    return members.stream().filter(member -> member.id().equals(id)).findAny().orElseThrow();
  }

  /** Takes over what the log says. */
  public synchronized void become(List<Member> logged) {
    List<Member> now = locate(logged);
    Map<String, String> services =
        now.stream().collect(Collectors.toMap(Member::id, member -> member.service().toString()));
    // First, so that the check before an upgrade finds every member that it has seen here.
    endpoints.putAll(services);
    members = now.stream().sorted(Comparator.comparing(Member::id)).toList();
    now.forEach(this::meet);
    endpoints.keySet().retainAll(services.keySet());
  }

  /** The recorded moves, which all addresses here follow. */
  public Moves moves() {
    return moves;
  }

  /** The member at the addresses of its recorded move, if it has one. */
  public Member locate(Member member) {
    return member.id().equals(nodeId()) ? self : moves.addressOf(member.id()).orElse(member);
  }

  private List<Member> locate(List<Member> all) {
    return all.stream().map(this::locate).toList();
  }

  /** Gives this node other addresses than its options have. Comes before any port opens. */
  public void startAt(Member moved) {
    self = moved;
    relocate();
  }

  /** Has this node bind other addresses than it advertises. Comes before any port opens. */
  public void listenAt(Member bound) {
    listening = Optional.of(bound);
  }

  /** This node at the addresses that it binds. */
  public Member listening() {
    return listening.orElse(self);
  }

  /** The id of a member that has moved stays taken, since its move would apply to a newcomer. */
  private synchronized void relocate() {
    moves.all().forEach(move -> meet(Member.of(move.getMember())));
    met.replaceAll((id, known) -> locate(known));
    become(members);
    setReadReplicas(readReplicas);
  }

  /** Takes over who, by the log, is sent entries and has no vote yet. */
  public synchronized void setListeners(List<Member> now) {
    listeners = List.copyOf(now);
    now.forEach(this::meet);
  }

  /** Newcomers that have no vote yet; they are not among the {@link #members}. */
  public List<Member> listeners() {
    return listeners;
  }

  /** Takes over the read replicas from the log. */
  public synchronized void setReadReplicas(List<Member> logged) {
    List<Member> now = locate(logged);
    readReplicas = now.stream().sorted(Comparator.comparing(Member::id)).toList();
    now.forEach(this::meet);
  }

  /** By id; they are among neither the {@link #members} nor the {@link #listeners}. */
  public List<Member> readReplicas() {
    return readReplicas;
  }

  public boolean hasReadReplica(String id) {
    return readReplicas.stream().anyMatch(replica -> replica.id().equals(id));
  }

  /** Whether this node is a read replica, or asks to become one. */
  public boolean isReadReplica() {
    return isReadReplica;
  }

  /** Notes that the engine has learnt a node's address. */
  public void meet(Member node) {
    met.putIfAbsent(node.id(), node);
  }

  /** The same before Ratis is told of a newcomer. False if its id is another node's. */
  public synchronized boolean claim(Member newcomer) {
    if (isAnothers(newcomer)) {
      return false;
    }
    meet(newcomer);
    return true;
  }

  /** Keeps an ID for one Raft address. Unlike {@link #meet}, it adds none of the {@link #hosts}. */
  public void reserve(String id, String raftAddress) {
    reserved.put(id, raftAddress);
  }

  public String clusterId() {
    return clusterId;
  }

  /** Tells this cluster from others with the same id. */
  public OwnCluster cluster() {
    return cluster;
  }

  public String nodeId() {
    return self.id();
  }

  /** The node itself, whether it is a member or not. */
  public Member self() {
    return self;
  }

  /** Whether the node was not among the cluster's first members. */
  public boolean isNewcomer() {
    return isNewcomer;
  }

  /** Those of {@code --members}, whether they are still members or not. */
  public List<Member> configured() {
    return configured;
  }

  /** All of them, by id. */
  public List<Member> members() {
    return members;
  }

  public List<Member> others() {
    return members.stream().filter(member -> !member.id().equals(nodeId())).toList();
  }

  public boolean has(String id) {
    return members.stream().anyMatch(member -> member.id().equals(id));
  }

  /** Ids of nodes that were members or newcomers, as far as this node knows, and are none now. */
  public NavigableSet<String> formerIds() {
    NavigableSet<String> former = new TreeSet<>(met.keySet());
    former.addAll(reserved.keySet());
    former.removeAll(ids());
    return former;
  }

  /** The hosts of this node and of all members and newcomers since its start. */
  public Stream<String> hosts() {
    return Stream.concat(Stream.of(self), met.values().stream())
        .flatMap(member -> Stream.of(member.raft().host(), member.service().host()));
  }

  /** Whether an id is that of another node, of now or before: nobody finds a newcomer by it. */
  public boolean isAnothers(Member newcomer) {
    if (listeners.contains(newcomer)) {
      // The log wins over a newcomer that this node once tried to admit under that id.
      return false;
    }
    Member known = met.get(newcomer.id());
    String address = newcomer.raft().toString();
    return known == null
        ? !reserved.getOrDefault(newcomer.id(), address).equals(address)
        : !known.equals(newcomer);
  }

  public NavigableSet<String> ids() {
    return members.stream().map(Member::id).collect(Collectors.toCollection(TreeSet::new));
  }

  public List<String> otherIds() {
    return others().stream().map(Member::id).toList();
  }

  /** Host:port of all members' public services, by id; always those of the moment. */
  public Map<String, String> endpoints() {
    return Collections.unmodifiableMap(endpoints);
  }
}
