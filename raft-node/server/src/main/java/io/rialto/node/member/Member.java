package io.rialto.node.member;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.ArrayList;
import java.util.List;

/**
 * One node of the cluster and where it is reached.
 *
 * @param raft the address of its Raft engine, for the other nodes
 * @param service the address of its public services, for clients and for forwarding followers
 */
public record Member(String id, Address raft, Address service) {
  /** Characters of a host in a member's address, which goes into the log. */
  public static final int HOST_LENGTH_MAX = 255;

  /** A host and a port. */
  public record Address(String host, int port) {

    public static Address parse(String text) {
      int colon = text.lastIndexOf(':');
      if (colon < 1) {
        throw new IllegalArgumentException("address '" + text + "' is not HOST:PORT");
      }
      if (colon > HOST_LENGTH_MAX) {
        throw new IllegalArgumentException(
            "a host has at most " + HOST_LENGTH_MAX + " characters, not " + colon);
      }
      int port;
      try {
        port = Integer.parseInt(text.substring(colon + 1));
      } catch (NumberFormatException e) {
        throw new IllegalArgumentException("address '" + text + "' has no number for a port", e);
      }
      if (port < 1 || port > 65_535) {
        throw new IllegalArgumentException("address '" + text + "' has a port outside 1 to 65535");
      }
      return new Address(text.substring(0, colon), port);
    }

    /**
     * Refuses what another program could never be reached at: gRPC reads addresses as parts of a
     * URI, where an underscore makes a host's name none, and tries for ever.
     */
    public Address requireReachable() {
      try {
        if (new URI("//" + this).getHost() != null) {
          return this;
        }
      } catch (URISyntaxException e) {
        throw new IllegalArgumentException(unreachable(), e);
      }
      throw new IllegalArgumentException(unreachable());
    }

    private String unreachable() {
      return "address '"
          + this
          + "' cannot be reached: the name of a host has letters, digits, - and dots, no underscore"
          + " (an IPv6 address stands in square brackets)";
    }

    /**
     * Binds the address for a moment, before the node takes part in anything: the engine, for one,
     * ends the process by itself when it cannot, with a code that says nothing.
     *
     * @param option where the address comes from
     * @throws AddressException if something else has it, or if it is none of this machine's
     */
    public void requireFree(String option) throws AddressException {
      try (ServerSocketChannel probe = ServerSocketChannel.open()) {
        probe.bind(new InetSocketAddress(host, port));
      } catch (UnresolvedAddressException e) {
        throw new AddressException(
            option + ": " + this + " cannot be bound: no address is known for this name", e);
      } catch (IOException e) {
        throw new AddressException(option + ": " + this + " cannot be bound: " + e.getMessage(), e);
      }
    }

    /** Whether one process cannot listen at both. */
    public boolean collidesWith(Address other) {
      return port == other.port
          && (host.equals(other.host) || isEveryAddress() || other.isEveryAddress());
    }

    /** Whether nobody reaches it from another machine. */
    public boolean isLoopback() {
      try {
        return InetAddress.getByName(host).isLoopbackAddress();
      } catch (UnknownHostException e) {
        return false;
      }
    }

    /** Whether it is a wildcard, which can be bound but names no host. */
    public boolean isEveryAddress() {
      return host.equals("0.0.0.0") || host.equals("[::]");
    }

    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  public static Member of(io.rialto.proto.cluster.Member told) {
    return new Member(
        told.getNodeId(), Address.parse(told.getRaftEndpoint()), Address.parse(told.getEndpoint()));
  }

  public io.rialto.proto.cluster.Member toProto() {
    return io.rialto.proto.cluster.Member.newBuilder()
        .setNodeId(id)
        .setRaftEndpoint(raft.toString())
        .setEndpoint(service.toString())
        .build();
  }

  /** As options have them: RAFTHOST:PORT/HOST:PORT. */
  public String addresses() {
    return raft + "/" + service;
  }

  public boolean isOnThisMachine() {
    return raft.isLoopback() && service.isLoopback();
  }

  /**
   * Reads {@code n1=RAFTHOST:PORT/HOST:PORT,n2=...}.
   *
   * @throws IllegalArgumentException naming what is wrong
   */
  public static List<Member> parseAll(String text) {
    List<Member> members = new ArrayList<>();
    for (String part : text.split(",", 0)) {
      int equals = part.indexOf('=');
      int slash = part.indexOf('/');
      if (equals < 1 || slash < equals) {
        throw new IllegalArgumentException(
            "member '" + part + "' is not ID=RAFTHOST:PORT/HOST:PORT");
      }
      String id = part.substring(0, equals);
      if (!id.matches("[A-Za-z0-9_-]{1,32}([.][0-9]{1,4})?")) {
        throw new IllegalArgumentException(
            "node id '" + id + "' is not 1 to 32 letters, digits, - or _");
      }
      if (members.stream().anyMatch(member -> member.id().equals(id))) {
        throw new IllegalArgumentException("node id '" + id + "' is given twice");
      }
      Member member =
          new Member(
              id,
              Address.parse(part.substring(equals + 1, slash)),
              Address.parse(part.substring(slash + 1)));
      requireOwnPorts(member, members);
      members.add(member);
    }
    if (members.size() > 1) {
      for (Member member : members) {
        member.raft.requireReachable();
        member.service.requireReachable();
      }
    }
    return List.copyOf(members);
  }

  /**
   * Reads one member's {@code RAFTHOST:PORT/HOST:PORT}.
   *
   * @throws IllegalArgumentException naming what is wrong
   */
  public static Member parseOne(String id, String addresses) {
    if (!addresses.matches("[^,/=]+/[^,/=]+")) {
      throw new IllegalArgumentException("'" + addresses + "' is not RAFTHOST:PORT/HOST:PORT");
    }
    return parseAll(id + "=" + addresses).get(0);
  }

  /** The same for addresses at which others are to reach it. */
  public static Member parseReachable(String id, String addresses) {
    Member member = parseOne(id, addresses);
    if (member.raft.isEveryAddress() || member.service.isEveryAddress()) {
      throw new IllegalArgumentException("no other host can reach a wildcard address");
    }
    member.raft.requireReachable();
    member.service.requireReachable();
    return member;
  }

  private static void requireOwnPorts(Member member, List<Member> before) {
    if (member.raft.collidesWith(member.service)) {
      throw new IllegalArgumentException(
          "node '" + member.id + "' needs two ports, and has " + member.raft.port + " twice");
    }
    for (Member other : before) {
      if (other.raft.equals(member.raft)) {
        throw new IllegalArgumentException(
            "the Raft endpoints of nodes '"
                + other.id
                + "' and '"
                + member.id
                + "' cannot both be at "
                + member.raft);
      }
    }
  }
}
