package io.rialto.node.lifecycle;

import com.google.common.net.InetAddresses;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** Says at which IP addresses a node listens, since a host's own name may be a loopback address. */
public final class BoundAddresses {
  private BoundAddresses() {}

  /** Resolves the names as a bind does. */
  public static String describe(Member listening) {
    return "listening on "
        + resolved(listening.raft())
        + " for Raft, and on "
        + resolved(listening.service())
        + " for clients";
  }

  /** Empty unless other members are on hosts from which this node cannot be reached. Blocks. */
  public static Optional<String> loopbackWarning(Membership membership) {
    Member own = membership.listening();
    Member.Address local = own.raft().isLoopback() ? own.raft() : own.service();
    List<String> remote =
        local.isLoopback()
            ? membership.others().stream()
                .filter(other -> !other.raft().isLoopback())
                .map(Member::id)
                .toList()
            : List.of();
    return remote.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "this node listens on the loopback address "
                + resolved(local)
                + ", which "
                + String.join(" and ", remote)
                + " cannot reach from another host. Check /etc/hosts, or pass --listen");
  }

  private static String resolved(Member.Address address) {
    InetSocketAddress socket = new InetSocketAddress(address.host(), address.port());
    return socket.isUnresolved()
        ? address.toString()
        : InetAddresses.toUriString(socket.getAddress()) + ":" + address.port();
  }
}
