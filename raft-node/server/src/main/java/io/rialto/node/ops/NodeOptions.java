package io.rialto.node.ops;

import io.rialto.node.store.StoreOptions;
import io.rialto.proto.shape.SavedText;
import io.rialto.tls.NodeCertificates;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** The command line of one node. */
public final class NodeOptions {
  private static final Logger LOG = LoggerFactory.getLogger(NodeOptions.class);

  /** Shorter ones end before the votes are in, on a busy machine each time: nobody ever leads. */
  static final long ELECTION_TIMEOUT_MILLIS_MIN = 100;

  /** The engine counts milliseconds in an int, also those of up to twice as long. */
  static final long ELECTION_TIMEOUT_MILLIS_MAX = Integer.MAX_VALUE / 2;

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "This node's id; one of --members. With --join the next number by default.")
  private String nodeId;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "Where this node keeps its log, state and snapshots.")
  private Path dataDirectory;

  @Option(
      names = "--members",
      paramLabel = "LIST",
      description =
          "All nodes: ID=RAFTHOST:PORT/HOST:PORT,... The first address is the Raft engine's, the"
              + " second the public services'.")
  private String members;

  @Option(
      names = "--join",
      split = ",",
      paramLabel = "HOST:PORT",
      description =
          "Instead of --members: become a member of the cluster that runs there. The addresses are"
              + " those of some of its nodes' public services; they tell all else.")
  private List<String> join = List.of();

  @Option(
      names = "--address",
      paramLabel = "RAFTHOST:PORT/HOST:PORT",
      description =
          "With --join: where the others reach this node. By default at the address by which it"
              + " reaches them, with their ports or the next free ones.")
  private String address;

  @Option(
      names = "--cluster-id",
      defaultValue = "rialto",
      paramLabel = "NAME",
      description =
          "The cluster's name; a data directory belongs to one. Default: ${DEFAULT-VALUE}.")
  private String clusterId;

  @Option(
      names = "--bootstrap",
      description = "Allow to start on an empty data directory, as a node that has never voted.")
  private boolean bootstrap;

  @Option(
      names = "--without",
      split = ",",
      paramLabel = "ID",
      description =
          "With --bootstrap: begin a new cluster before these members answer. They never held"
              + " data of it, on your word.")
  private Set<String> without = Set.of();

  @Option(
      names = "--quote-proxy",
      split = ",",
      paramLabel = "HOST:PORT",
      description =
          "Quote proxies, tried in turn. Without any, commands that need a price are sent back.")
  private List<String> quoteProxies = List.of();

  @Option(
      names = "--quote-keys",
      paramLabel = "FILE",
      description = "The quote proxies' public keys, one a line: KEY_ID BASE64.")
  private Path quoteKeys;

  @Option(
      names = "--election-timeout-min",
      defaultValue = "1000",
      paramLabel = "MILLIS",
      description =
          "A follower that hears nothing from a leader for this long, or up to twice, starts an"
              + " election. Default: ${DEFAULT-VALUE}.")
  private long electionTimeoutMillisMin;

  @Option(
      names = "--snapshot-entries",
      defaultValue = "20000",
      paramLabel = "N",
      description = "Log entries between two snapshots. Default: ${DEFAULT-VALUE}.")
  private long snapshotEntries;

  @Option(
      names = "--tls",
      paramLabel = "DIR",
      description =
          "Certificates, as ./rialto certs makes them: nobody speaks plain text with this node, and"
              + " only nodes are nodes.")
  private Path tls;

  @Option(
      names = "--peer-hosts",
      split = ",",
      paramLabel = "HOST",
      description =
          "With --tls: a node's certificate has to name a member, a quote proxy, or one of these"
              + " hosts or *.DOMAIN. For newcomers, where the CA issues to others as well.")
  private List<String> peerHosts = List.of();

  @Option(
      names = "--recover-access",
      paramLabel = "FILE",
      description =
          "Once this node leads, root is an administrator whose password is the first line of FILE:"
              + " for whoever can come in no more. Start it without this option then.")
  private Path recoverAccess;

  @Option(
      names = "--health",
      paramLabel = "HOST:PORT",
      description =
          "Also serve health over HTTP here: /live and /ready answer 200 or 503, /metrics is for"
              + " Prometheus.")
  private String health;

  @Option(
      names = "--disk-free-percent-min",
      defaultValue = "10",
      paramLabel = "PERCENT",
      description =
          "No new commands while less of the data's disk is free, unless --disk-free-bytes-min is"
              + " less; below half of it a leader steps down. Default: ${DEFAULT-VALUE}.")
  private int diskFreePercentMin;

  @Option(
      names = "--disk-free-bytes-min",
      defaultValue = "5000000000",
      paramLabel = "BYTES",
      description = "See --disk-free-percent-min. Default: ${DEFAULT-VALUE}.")
  private long diskFreeBytesMin;

  @Option(
      names = "--log-entries-kept",
      defaultValue = "20000",
      paramLabel = "N",
      description =
          "Log entries kept behind a snapshot, so that a node that was away shortly needs none."
              + " Default: ${DEFAULT-VALUE}.")
  private long logEntriesKept;

  @Option(
      names = "--log-segment-bytes",
      defaultValue = "8388608",
      paramLabel = "N",
      description =
          "Bytes of one file of the log; whole files are purged. Default: ${DEFAULT-VALUE}.")
  private int logSegmentBytes;

  @Option(
      names = "--memtable-bytes",
      paramLabel = "N",
      description =
          "Memory outside the heap for rows that are not in files yet; more of it means fewer and"
              + " larger files to merge. Default: a sixteenth of the machine's or container's"
              + " memory, from 32 to 128 MB; what is read from files may take as much.")
  private Long memtableBytes;

  /**
   * Refuses what cannot work, before anything is written or bound.
   *
   * @throws IllegalArgumentException whose message names the option
   */
  public void check() {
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
    if (tls == null && !peerHosts.isEmpty()) {
      throw new IllegalArgumentException("--peer-hosts needs --tls");
    }
    NodeCertificates.checkPeerHosts(peerHosts);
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

  public boolean bootstrap() {
    return bootstrap;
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
    return tls == null
        ? Transport.plainText(isOnThisMachine())
        : Transport.secured(
            NodeCertificates.of(new TlsFolder(tls), peerHosts).watched(LOG::warn, ownHosts()));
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
    if (memtableBytes != null && memtableBytes < Limits.MEMTABLE_BYTES_MIN) {
      throw new IllegalArgumentException(
          "--memtable-bytes is at least " + Limits.MEMTABLE_BYTES_MIN);
    }
    if (memtableBytes != null && memtableBytes > StoreOptions.machineBytes()) {
      throw new IllegalArgumentException(
          "--memtable-bytes is more than the machine's or container's memory, "
              + StoreOptions.machineBytes());
    }
    return Optional.ofNullable(memtableBytes);
  }
}
