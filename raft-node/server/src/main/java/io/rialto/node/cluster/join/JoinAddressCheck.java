package io.rialto.node.cluster.join;

import io.rialto.node.cluster.bootstrap.JoinRecord;
import io.rialto.node.directory.Identity;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.member.Member;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Keeps a node that joins from taking the Raft address of a member. */
public final class JoinAddressCheck {
  private JoinAddressCheck() {}

  /** The likely cause is a member that starts without its volume. */
  static void refuseIfAtAMembersAddress(Path directory, JoinRecord told)
      throws IOException, ForeignDirectoryException {
    if (Identity.in(directory).isEmpty()) {
      refuseIfAtAMembersAddress(directory, told.self(), told.members());
    }
  }

  /** Compares addresses by name, and by what the name resolves to. Blocks. */
  public static void refuseIfAtAMembersAddress(Path directory, Member self, List<Member> members)
      throws ForeignDirectoryException {
    InetSocketAddress own = new InetSocketAddress(self.raft().host(), self.raft().port());
    Optional<Member> member =
        members.stream()
            .filter(other -> other.raft().port() == own.getPort())
            .filter(other -> own.equals(new InetSocketAddress(other.raft().host(), own.getPort())))
            .findFirst();
    if (member.isPresent()) {
      String id = member.get().id();
      throw new ForeignDirectoryException(
          "%s holds no node, but %s is the Raft address of the member %s. If this is %s, check --data and that its disk is mounted. If its data is lost, rebuild it (docs/operating/runbook.md), or join with another --address, on an empty directory"
              .formatted(directory, self.raft(), id, id));
    }
  }
}
