package io.rialto.node.options;

import io.rialto.node.directory.DiskGuard;
import io.rialto.node.member.Member;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.transport.Transport;
import io.rialto.node.transport.TransportOptions;
import io.rialto.proto.shape.NodeIds;
import io.rialto.proto.shape.SavedText;
import io.rialto.proto.shape.SymbolRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command line of one node. */
public final class NodeOptions {
  /** The least memory for rows that are not in files yet: less would make files of single rows. */
  public static final int MEMTABLE_BYTES_MIN = 262_144;

  /** Shorter ones end before the votes are in, on a busy machine each time: nobody ever leads. */
  static final long ELECTION_TIMEOUT_MILLIS_MIN = 100;

  /** The engine counts milliseconds in an int, also those of up to twice as long. */
  static final long ELECTION_TIMEOUT_MILLIS_MAX = Integer.MAX_VALUE / 2;

  @Option(
      names = "--id",
      paramLabel = "ID",
      description =
          "This node's id, one of those in --members. With --join, the default is the next"
              + " number. If this id is taken, a joining node takes the next free one, such"
              + " as n1.2 for n1.")
  private String nodeId;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "The directory for this node's log, state and snapshots.")
  private Path dataDirectory;

  @Option(
      names = "--members",
      paramLabel = "LIST",
      description =
          "All members: ID=RAFTHOST:PORT/HOST:PORT,... The first address of each is for"
              + " Raft traffic, the second for clients.")
  private String members;

  @Option(
      names = "--join",
      split = ",",
      paramLabel = "HOST:PORT",
      description =
          "Instead of --members: join a running cluster. Give the client addresses of one"
              + " or more of its nodes, which supply the rest of the configuration.")
  private List<String> join = List.of();

  @Option(
      names = "--wait-for-cluster",
      description =
          "With --join: if no member answers, keep trying instead of exiting with code 21. /ready"
              + " gives the reason meanwhile.")
  private boolean waitsForCluster;

  @Option(
      names = "--read-replica",
      description = "With --join: serve reads and never vote. The data directory keeps this role.")
  private boolean isReadReplica;

  @Option(
      names = "--address",
      paramLabel = "RAFTHOST:PORT/HOST:PORT",
      description =
          "With --join: this node's Raft and client addresses. Default: the local address"
              + " from which it reaches the cluster, or with --tls a name for it in the certificate;"
              + " and the ports of --listen, or else those of the other nodes or the next free ones.")
  private String address;

  @Option(
      names = "--listen",
      paramLabel = "RAFTHOST:PORT/HOST:PORT",
      description =
          "Where to bind the Raft and client ports, if not at the addresses that the node"
              + " advertises, as in a container or behind NAT. 0.0.0.0 binds all interfaces.")
  private String listen;

  @Option(
      names = "--move-to",
      paramLabel = "RAFTHOST:PORT/HOST:PORT",
      description =
          "Start with this node's data at new Raft and client addresses. A voter waits there"
              + " until ./rialto cluster move --keep-data has recorded them.")
  private String moveTo;

  @Option(
      names = "--override-moves",
      description =
          "Let --members win over recorded moves, to renumber a cluster that has no quorum. Give"
              + " it to all voters, for one start.")
  private boolean overridesMoves;

  @Option(
      names = "--cluster-id",
      defaultValue = "rialto",
      paramLabel = "NAME",
      description =
          "The cluster's id. A data directory belongs to one cluster. Default:"
              + " ${DEFAULT-VALUE}.")
  private String clusterId;

  @Option(
      names = "--bootstrap",
      description = "Allow starting with an empty data directory, as a node that has never voted.")
  private boolean bootstrap;

  @Option(
      names = "--rejoin",
      description =
          "Allow an empty data directory, to catch up from the other members. Unlike --bootstrap,"
              + " it can stay for all starts: a new cluster begins only if the directory holds the"
              + " file bootstrap.signal. RIALTO_REJOIN=true does the same.")
  private boolean rejoins;

  @Option(
      names = "--without",
      split = ",",
      paramLabel = "ID",
      description =
          "With --bootstrap: bootstrap a new cluster without waiting for these members. Use"
              + " it only if they have never held data of this cluster; the node cannot verify"
              + " that.")
  private Set<String> without = Set.of();

  @Option(
      names = "--risk-data-loss-without",
      split = ",",
      paramLabel = "ID",
      description =
          "If this node's log has lost its tail, vote without waiting for these voters."
              + " Acknowledged commands that only they hold are lost. Use it for one start, and only"
              + " if their data is gone for good.")
  private Set<String> riskDataLossWithout = Set.of();

  @Option(
      names = "--symbols",
      defaultValue = "course",
      paramLabel = "RULES",
      description =
          "The stock symbols of a new cluster: course (1 to 3 letters) or exchange (tickers such"
              + " as BRK.B). Give all nodes the same. An existing cluster ignores it; see ./rialto"
              + " cluster symbols. Default: ${DEFAULT-VALUE}.")
  private String symbols;

  @Option(
      names = "--quote-proxy",
      split = ",",
      paramLabel = "HOST:PORT",
      description =
          "Quote proxies, tried in order. Without one, commands that need a price are"
              + " refused.")
  private List<String> quoteProxies = List.of();

  @Option(
      names = "--quote-keys",
      paramLabel = "FILE",
      description = "A file with the quote proxies' public keys, one per line: KEY_ID BASE64.")
  private Path quoteKeys;

  @Option(
      names = "--election-timeout-min",
      defaultValue = "1000",
      paramLabel = "MILLIS",
      description =
          "Minimum election timeout. A follower starts an election after hearing nothing"
              + " from a leader for between one and two times this value. Default:"
              + " ${DEFAULT-VALUE}.")
  private long electionTimeoutMillisMin;

  @Option(
      names = "--snapshot-entries",
      defaultValue = "20000",
      paramLabel = "N",
      description = "Number of log entries between snapshots. Default: ${DEFAULT-VALUE}.")
  private long snapshotEntries;

  @Mixin private final TransportOptions transport = new TransportOptions();

  @Option(
      names = "--recover-access",
      paramLabel = "FILE",
      description =
          "Recover from a lockout: when this node becomes leader, make root an"
              + " administrator whose password is the first line of FILE. That user is created or"
              + " enabled if necessary. Afterwards, restart the node without this option.")
  private Path recoverAccess;

  @Option(
      names = "--health",
      paramLabel = "HOST:PORT",
      description =
          "Serve health checks and metrics over HTTP at this address: /live and /ready"
              + " return 200 or 503, and /metrics is for Prometheus.")
  private String health;

  @Option(
      names = "--disk-free-percent-min",
      defaultValue = "10",
      paramLabel = "PERCENT",
      description =
          "Refuse new commands while free space on the data disk is below both this"
              + " percentage and --disk-free-bytes-min. Below half of that threshold a leader"
              + " steps down; below an eighth the node halts. Default: ${DEFAULT-VALUE}.")
  private int diskFreePercentMin;

  @Option(
      names = "--disk-free-bytes-min",
      defaultValue = "5000000000",
      paramLabel = "BYTES",
      description =
          "Refuse new commands while free space on the data disk is below both this many bytes"
              + " and --disk-free-percent-min. Default: ${DEFAULT-VALUE}.")
  private long diskFreeBytesMin;

  @Option(
      names = "--log-entries-kept",
      defaultValue = "20000",
      paramLabel = "N",
      description =
          "Number of log entries to retain before a snapshot, so that a follower can catch"
              + " up after a short outage without a snapshot transfer. Default: ${DEFAULT-VALUE}.")
  private long logEntriesKept;

  @Option(
      names = "--log-segment-bytes",
      defaultValue = "8388608",
      paramLabel = "N",
      description =
          "Size of a log segment file. The log is purged in whole segments. Default:"
              + " ${DEFAULT-VALUE}.")
  private int logSegmentBytes;

  @Option(
      names = "--memtable-bytes",
      paramLabel = "N",
      description =
          "Off-heap memory for rows not yet flushed to disk. A larger value means fewer and"
              + " larger files to compact. The read cache may use the same amount again. Default:"
              + " 1/16 of the host's or container's memory, between 32 and 128 MB.")
  private Long memtableBytes;

  /**
   * Refuses what cannot work, before anything is written or bound.
   *
   * @throws IllegalArgumentException whose message names the option
   */
  public void check() {
    if (dataDirectory().toAbsolutePath().toString().contains(",")) {
      // Ratis would take it for a list of directories.
      throw new IllegalArgumentException("--data: the path must not contain a comma");
    }
    if (join.isEmpty()) {
      if (nodeId == null || members == null) {
        throw new IllegalArgumentException(
            "a node needs --id and --members, or --join to become a member of a running cluster");
      }
      members();
      health();
    } else {
      if (members != null || !without.isEmpty()) {
        throw new IllegalArgumentException(
            "--join and --members exclude each other: a running cluster knows its members");
      }
      join.forEach(endpoint -> named("--join", () -> Member.Address.parse(endpoint)));
    }
    if (overridesMoves && (members == null || moveTo != null)) {
      throw new IllegalArgumentException("--override-moves needs --members, and no --move-to");
    }
    moveTo("n");
    listen("n");
    if (!join.isEmpty()) {
      address("n");
    }
    if (isReadReplica && join.isEmpty()) {
      throw new IllegalArgumentException("--read-replica needs --join");
    }
    transport.check();
    symbols();
    quoteProxies();
    diskThresholds();
    memtableBytes();
    if (electionTimeoutMillisMin < ELECTION_TIMEOUT_MILLIS_MIN
        || electionTimeoutMillisMin > ELECTION_TIMEOUT_MILLIS_MAX) {
      throw new IllegalArgumentException(
          "--election-timeout-min is "
              + ELECTION_TIMEOUT_MILLIS_MIN
              + " to "
              + ELECTION_TIMEOUT_MILLIS_MAX
              + ", not "
              + electionTimeoutMillisMin);
    }
    requireCount("--snapshot-entries", snapshotEntries);
    requireCount("--log-entries-kept", logEntriesKept);
    requireCount("--log-segment-bytes", logSegmentBytes);
  }

  private static void requireCount(String option, long value) {
    if (value < 0) {
      throw new IllegalArgumentException(option + " is not negative, as " + value + " is");
    }
  }

  /** Null if the cluster is to choose it. */
  public String nodeId() {
    return nodeId;
  }

  /** Whether a node with {@code --join} may get this id: that of {@code --id} or a successor. */
  public boolean allowsId(String id) {
    return nodeId == null || id.equals(nodeId) || NodeIds.succeeds(id, nodeId);
  }

  public boolean waitsForCluster() {
    return waitsForCluster;
  }

  public boolean isReadReplica() {
    return isReadReplica;
  }

  /** Host:port of members of the running cluster that this node is to join; none if it is not. */
  public List<String> join() {
    return join;
  }

  /**
   * Where a node that joins is reached, as {@link Member#parseAll} reads it; null for a default.
   */
  public String address() {
    return address;
  }

  /** The node with this id at the addresses of {@code --address}, if that is given. */
  public Optional<Member> address(String id) {
    return Optional.ofNullable(address)
        .map(text -> named("--address", () -> Member.parseOne(id, text)));
  }

  /** The node with this id at the addresses of {@code --move-to}, if that is given. */
  public Optional<Member> moveTo(String id) {
    return Optional.ofNullable(moveTo)
        .map(text -> named("--move-to", () -> Member.parseReachable(id, text)));
  }

  /** The node with this id at the addresses of {@code --listen}, if that is given. */
  public Optional<Member> listen(String id) {
    return Optional.ofNullable(listen)
        .map(text -> named("--listen", () -> Member.parseOne(id, text)));
  }

  public boolean overridesMoves() {
    return overridesMoves;
  }

  public Path dataDirectory() {
    return dataDirectory;
  }

  /** Throws {@link IllegalArgumentException} if the list cannot work or lacks this node. */
  public List<Member> members() {
    List<Member> parsed = named("--members", () -> Member.parseAll(members));
    if (parsed.stream().noneMatch(member -> member.id().equals(nodeId))) {
      throw new IllegalArgumentException("--members lacks this node, " + nodeId);
    }
    return parsed;
  }

  /** What is read has no idea of the option that it came from. */
  private static <T> T named(String option, Supplier<T> read) {
    try {
      return read.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(option + ": " + e.getMessage(), e);
    }
  }

  public String clusterId() {
    return clusterId;
  }

  /** Throws {@link IllegalArgumentException} if there are no such rules. */
  public SymbolRules symbols() {
    return named("--symbols", () -> SymbolRules.named(symbols));
  }

  public Set<String> riskDataLossWithout() {
    return riskDataLossWithout;
  }

  public boolean bootstrap() {
    return bootstrap;
  }

  /** The variable lets the Helm chart run an image whose release lacks the option. */
  public boolean rejoins() {
    return rejoins || "true".equals(System.getenv("RIALTO_REJOIN"));
  }

  /**
   * Members that never held data, as the operator says. Throws {@link IllegalArgumentException} if
   * one of them is none, or if this node is no new one.
   */
  public Set<String> without() {
    if (!without.isEmpty() && !bootstrap) {
      throw new IllegalArgumentException("--without says something only beside --bootstrap");
    }
    for (String id : without) {
      if (id.equals(nodeId) || members().stream().noneMatch(member -> member.id().equals(id))) {
        throw new IllegalArgumentException("--without " + id + ": no other member has that id");
      }
    }
    return without;
  }

  /**
   * Throws {@link IllegalArgumentException} if one is no address, or if there is no key to check
   * what they say.
   */
  public List<String> quoteProxies() {
    for (String proxy : quoteProxies) {
      named("--quote-proxy", () -> Member.Address.parse(proxy).requireReachable());
    }
    if (!quoteProxies.isEmpty() && quoteKeys == null) {
      throw new IllegalArgumentException(
          "--quote-proxy needs --quote-keys: without them each quote is paid for and refused");
    }
    return quoteProxies;
  }

  /** Null if none is given. */
  public Path quoteKeys() {
    return quoteKeys;
  }

  /** Reads the certificates, and takes new ones while the process runs. */
  public Transport transport() throws IOException {
    return transport.create(isOnThisMachine(), ownHosts());
  }

  /** See {@link TransportOptions#requireProtected}. */
  public void requireProtected(Member listening, String source) {
    transport.requireProtected(listening, source);
  }

  /** Empty for a node that joins, whose addresses are found out later. */
  private List<String> ownHosts() {
    if (!join.isEmpty()) {
      return List.of();
    }
    return members().stream()
        .filter(member -> member.id().equals(nodeId))
        .flatMap(member -> Stream.of(member.raft().host(), member.service().host()))
        .distinct()
        .toList();
  }

  private boolean isOnThisMachine() {
    if (!Stream.concat(moveTo("n").stream(), listen("n").stream())
        .allMatch(Member::isOnThisMachine)) {
      return false;
    }
    return join.isEmpty()
        ? members().stream().allMatch(Member::isOnThisMachine)
        : join.stream().map(Member.Address::parse).allMatch(Member.Address::isLoopback);
  }

  /**
   * The password with which root is to come in; empty if none is given. Throws {@link
   * IllegalArgumentException} if its file cannot be read.
   */
  public Optional<String> recoveryPassword() {
    if (recoverAccess == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(SavedText.firstLine(recoverAccess).orElse(""));
    } catch (IOException e) {
      throw new IllegalArgumentException("--recover-access: " + e.getMessage(), e);
    }
  }

  public long electionTimeoutMillisMin() {
    return electionTimeoutMillisMin;
  }

  /**
   * Null if health is not served over HTTP. Throws {@link IllegalArgumentException} if malformed,
   * or if another port of this node is there.
   */
  public Member.Address health() {
    if (health == null) {
      return null;
    }
    Member.Address listen = named("--health", () -> Member.Address.parse(health));
    for (Member member : join.isEmpty() ? members() : List.<Member>of()) {
      if (member.id().equals(nodeId)
          && (listen.collidesWith(member.raft()) || listen.collidesWith(member.service()))) {
        throw new IllegalArgumentException(
            "--health: " + listen + " is this node's in --members already; it needs its own port");
      }
    }
    return listen;
  }

  /** Throws {@link IllegalArgumentException} if out of range. */
  public DiskGuard.Thresholds diskThresholds() {
    if (diskFreePercentMin < 0 || diskFreePercentMin > 100 || diskFreeBytesMin < 0) {
      throw new IllegalArgumentException(
          "--disk-free-percent-min is 0 to 100, --disk-free-bytes-min not negative");
    }
    return new DiskGuard.Thresholds(diskFreePercentMin, diskFreeBytesMin);
  }

  public long snapshotEntries() {
    return snapshotEntries;
  }

  public long logEntriesKept() {
    return logEntriesKept;
  }

  public int logSegmentBytes() {
    return logSegmentBytes;
  }

  /**
   * Empty if the machine's memory decides. Throws {@link IllegalArgumentException} if out of range.
   */
  public Optional<Long> memtableBytes() {
    if (memtableBytes != null && memtableBytes < MEMTABLE_BYTES_MIN) {
      throw new IllegalArgumentException("--memtable-bytes is at least " + MEMTABLE_BYTES_MIN);
    }
    if (memtableBytes != null && memtableBytes > StoreOptions.machineBytes()) {
      throw new IllegalArgumentException(
          "--memtable-bytes is more than the host's or container's memory, "
              + StoreOptions.machineBytes());
    }
    return Optional.ofNullable(memtableBytes);
  }
}
