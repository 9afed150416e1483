package io.rialto.node.cluster.bootstrap;

import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import io.rialto.node.member.AddressException;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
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
   * Refuses an {@code --address} that is neither the first of this node nor one of its moves.
   *
   * @param address RAFTHOST:PORT/HOST:PORT; null for none
   */
  public void requireAddress(String address, Membership now) throws AddressException {
    Member recorded = now.moves().addressOf(self.id()).orElse(self);
    if (address != null
        && Stream.of(self, recorded, now.self())
            .map(Member::addresses)
            .noneMatch(address::equals)) {
      throw new AddressException(
          "--address: this directory is that of %s at %s, which may be a member. To move it with its data, start it with --move-to %s in place of --address. See docs/operating/members.md"
              .formatted(self.id(), recorded.addresses(), address),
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

  public static Member member(io.rialto.proto.cluster.Member told) {
    return Member.of(told);
  }
}
