package io.rialto.node.cluster.move;

import io.rialto.node.cluster.join.JoinMark;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.Moves;
import io.rialto.node.options.NodeOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which addresses a node advertises and binds: those of its options, or of its move. */
public final class OwnAddress {
  private static final Logger LOG = LoggerFactory.getLogger(OwnAddress.class);

  private OwnAddress() {}

  /** Reads the directory's moves into the membership, and gives the node its addresses. */
  public static void resolve(Path directory, Membership membership, NodeOptions options)
      throws IOException, ForeignDirectoryException {
    Moves moves = membership.moves();
    moves.open(directory, options.overridesMoves() ? configuredIds(membership) : Set.of());
    if (options.overridesMoves()) {
      LOG.warn(
          "--override-moves: --members wins over all recorded moves. Record these addresses with"
              + " `rialto cluster move --keep-data`, and remove the option before the next start");
    }
    Member given = membership.self();
    options.listen(given.id()).ifPresent(membership::listenAt);
    Optional<Member> wanted = options.moveTo(given.id());
    Optional<Member> recorded = moves.addressOf(given.id());
    if (wanted.isPresent()) {
      membership.startAt(wanted.get());
    } else if (recorded.isPresent()
        && !(membership.isNewcomer() && new JoinMark(directory).isChangeable())) {
      Member moved = recorded.get();
      boolean hasMovedAlong = moves.home().orElse(moved).raft().equals(moved.raft());
      if (!hasMovedAlong && !given.raft().equals(moved.raft())) {
        throw new ForeignDirectoryException(Moves.leftBehind(moved));
      }
      if (!given.equals(moved)) {
        LOG.info(
            "{} has moved to {}, which overrides {}. To move it again, use --move-to",
            given.id(),
            moved.addresses(),
            given.addresses());
      }
      membership.startAt(moved);
    }
  }

  private static Set<String> configuredIds(Membership membership) {
    return membership.configured().stream().map(Member::id).collect(Collectors.toSet());
  }
}
