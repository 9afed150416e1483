package io.rialto.node.bootstrap;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.files.DurableFiles;
import io.rialto.node.ops.AddressException;
import io.rialto.node.ops.DataFile;
import io.rialto.node.ops.Limits;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.Member.Address;
import io.rialto.node.ops.Membership;
import io.rialto.node.ops.Transport;
import io.rialto.proto.cluster.IntroduceRequest;
import io.rialto.proto.cluster.Introduction;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.shape.NodeIds;
import java.io.IOException;
import java.io.Reader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a node that joins a running cluster was told of it. It is kept in the node's directory, so
 * that nobody need be there to tell it again after a restart.
 *
 * @param self the node itself, as the others are to know it
 * @param members those that were there
 * @param quoteProxies host:port of each
 * @param quoteKeys the lines of the file with their public keys
 * @param isReadReplica whether it joins never to vote
 */
public record JoinRecord(
    String clusterId,
    Member self,
    List<Member> members,
    List<String> quoteProxies,
    List<String> quoteKeys,
    boolean isReadReplica) {

  private static final String FILE = DataFile.JOINED.fileName();
  private static final String READ_REPLICA = "read-replica";
  private static final String QUOTE_KEYS = DataFile.QUOTE_KEYS.fileName();

  /** What was kept; empty for a node that has not joined yet. */
  public static Optional<JoinRecord> in(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    // A directory that this user cannot read is not a new one.
    if (!Files.isDirectory(directory) || Files.notExists(file)) {
      return Optional.empty();
    }
    Properties kept = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      kept.load(reader);
    }
    String proxies = kept.getProperty("quote-proxies");
    return Optional.of(
        new JoinRecord(
            kept.getProperty("cluster"),
            Member.parseAll(kept.getProperty("self")).get(0),
            Member.parseAll(kept.getProperty("members")),
            proxies.isEmpty() ? List.of() : List.of(proxies.split(",")),
            Files.readAllLines(quoteKeys(directory)),
            kept.containsKey(READ_REPLICA)));
  }

  /**
   * Refuses another address than the one by which the others know this node, or are to know it.
   *
   * @param address RAFTHOST:PORT/HOST:PORT; null for none
   */
  public void requireAddress(String address) throws AddressException {
    String own = self.raft() + "/" + self.service();
    if (address != null && !address.equals(own)) {
      throw new AddressException(
          "--address: this directory is that of a node at "
              + own
              + ": one at another address joins on an empty directory. To renumber a whole cluster, see docs/operating/members.md",
          null);
    }
  }

  /** Where the quote proxies' public keys are, as {@link #keep} has written them. */
  public static Path quoteKeys(Path directory) {
    return directory.resolve(QUOTE_KEYS);
  }

  /** Writes it into the node's directory; it is on the disk then. */
  public void keep(Path directory) throws IOException {
    DurableFiles.write(quoteKeys(directory), String.join("\n", quoteKeys));
    Properties kept = new Properties();
    kept.setProperty("cluster", clusterId);
    kept.setProperty("self", text(List.of(self)));
    kept.setProperty("members", text(members));
    kept.setProperty("quote-proxies", String.join(",", quoteProxies));
    if (isReadReplica) {
      kept.setProperty(READ_REPLICA, "true");
    }
    DurableFiles.write(directory.resolve(FILE), kept, "What this node was told when it joined");
  }

  private static String text(List<Member> members) {
    return members.stream()
        .map(member -> member.id() + "=" + member.raft() + "/" + member.service())
        .collect(Collectors.joining(","));
  }

  public Membership membership() {
    return isReadReplica
        ? Membership.ofReadReplica(clusterId, self, members)
        : Membership.ofNewcomer(clusterId, self, members);
  }

  public JoinRecord asReadReplica() {
    return new JoinRecord(clusterId, self, members, quoteProxies, quoteKeys, true);
  }

  /**
   * Asks a cluster that runs.
   *
   * @param endpoints host:port of members' public services, tried in turn
   * @param id what the node is to be called; null for the next number. Of one that is taken it
   *     becomes the next generation, as n1.2 after n1: the engine knows an id by its first address
   * @param address RAFTHOST:PORT/HOST:PORT; null for the address by which this machine reaches the
   *     member, and the same ports, or the next free ones
   * @throws AddressException if none of them answers
   */
  public static JoinRecord ask(
      List<String> endpoints, String id, String address, Transport transport)
      throws AddressException {
    List<String> reasons = new ArrayList<>();
    PeerClient peers = new PeerClient(transport);
    for (String endpoint : endpoints) {
      try {
        Introduction introduction = peers.callOnce(endpoint, JoinRecord::introduce);
        List<Member> members =
            introduction.getMembersList().stream().map(JoinRecord::member).toList();
        List<String> taken =
            Stream.concat(
                    members.stream().map(Member::id), introduction.getFormerIdsList().stream())
                .toList();
        String own = free(id == null ? NodeIds.next(taken) : id, taken);
        return new JoinRecord(
            introduction.getClusterId(),
            Member.parseAll(own + "=" + (address == null ? address(endpoint, members) : address))
                .get(0),
            members,
            introduction.getQuoteProxiesList(),
            introduction.getQuoteKeysList(),
            false);
      } catch (StatusRuntimeException | IOException noAnswer) {
        reasons.add(endpoint + ": " + noAnswer.getMessage());
      }
    }
    throw new AddressException(
        "--join: no member of a cluster answers. " + String.join("; ", reasons), null);
  }

  private static Introduction introduce(ManagedChannel channel) {
    return MembershipGrpc.newBlockingStub(channel)
        .withDeadlineAfter(Limits.WAYS_TRIED_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .introduce(IntroduceRequest.getDefaultInstance());
  }

  public static Member member(io.rialto.proto.cluster.Member told) {
    return Member.of(told);
  }

  private static String free(String id, List<String> taken) {
    String free = id;
    while (taken.contains(free)) {
      free = NodeIds.successor(free);
    }
    return free;
  }

  private static String address(String endpoint, List<Member> members) throws IOException {
    Address asked = Address.parse(endpoint);
    Member like =
        members.stream()
            .filter(member -> member.service().port() == asked.port())
            .findFirst()
            .orElse(members.get(0));
    String host;
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(asked.host(), asked.port()), Limits.PEER_CONNECT_MILLIS_MAX);
      host = socket.getLocalAddress().getHostAddress();
    }
    if (host.indexOf(':') >= 0) {
      host = "[" + host + "]";
    }
    int[] ports = {like.raft().port(), like.service().port()};
    int step = Math.abs(ports[0] - ports[1]) + 1;
    while (!isFree(host, ports[0]) || !isFree(host, ports[1])) {
      ports = Arrays.stream(ports).map(port -> port + step).toArray();
    }
    return host + ":" + ports[0] + "/" + host + ":" + ports[1];
  }

  private static boolean isFree(String host, int port) {
    try {
      new Address(host, port).requireFree("--address");
      return true;
    } catch (AddressException taken) {
      return false;
    }
  }
}
