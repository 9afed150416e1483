package io.rialto.node.transport;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.OwnCluster;
import io.rialto.tls.NodeCertificates;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How a node speaks with other programs of the service, which die, are cut off, and come back: in
 * plain text, or with certificates on both sides. Thread-safe.
 */
public final class Transport {

  /** Null in plain text. */
  private final NodeCertificates certificates;

  private final boolean staysHere;
  private final boolean isOpen;
  private final Predicate<InetAddress> trusted;
  private final ChannelCredentials toNodes;
  private final List<ClientInterceptor> outbound;
  private final List<ServerInterceptor> inbound;

  private Transport(NodeCertificates certificates, boolean staysHere) {
    this(certificates, staysHere, false, InetAddress::isLoopbackAddress, List.of(), List.of());
  }

  private Transport(
      NodeCertificates certificates,
      boolean staysHere,
      boolean isOpen,
      Predicate<InetAddress> trusted,
      List<ClientInterceptor> outbound,
      List<ServerInterceptor> inbound) {
    this.outbound = outbound;
    this.inbound = inbound;
    this.certificates = certificates;
    this.staysHere = staysHere;
    this.isOpen = isOpen;
    this.trusted = trusted;
    this.toNodes =
        certificates == null ? InsecureChannelCredentials.create() : certificates.toNodes();
  }

  /** Between programs on this machine. */
  public static Transport plainText() {
    return plainText(true);
  }

  /**
   * @param staysHere whether all addresses of the cluster are this machine's own
   */
  static Transport plainText(boolean staysHere) {
    return new Transport(null, staysHere);
  }

  public static Transport secured(NodeCertificates certificates) {
    return new Transport(certificates, false);
  }

  /** The same, but callers at these addresses need no certificate, instead of those on loopback. */
  public Transport trusting(Predicate<InetAddress> addresses) {
    return new Transport(certificates, staysHere, isOpen, addresses, outbound, inbound);
  }

  /** The same with {@code --open}: the operator trusts whoever can connect. */
  public Transport open() {
    return new Transport(certificates, staysHere, true, _ -> true, outbound, inbound);
  }

  /** The same for a node whose members may have moved to other hosts than its options name. */
  public Transport among(Membership membership) {
    boolean staysOnThisMachine =
        staysHere
            && membership.moves().all().stream()
                .allMatch(move -> Member.of(move.getMember()).isOnThisMachine());
    return new Transport(certificates, staysOnThisMachine, isOpen, trusted, outbound, inbound);
  }

  /** The same for a node of this cluster, which refuses the calls of other clusters' nodes. */
  public Transport within(OwnCluster cluster) {
    IncarnationHeader header = new IncarnationHeader(cluster);
    return intercepted(header, header);
  }

  /**
   * The same with further interceptors of all calls, as those through which tests inject faults.
   */
  public Transport intercepted(ClientInterceptor made, ServerInterceptor served) {
    return new Transport(
        certificates,
        staysHere,
        isOpen,
        trusted,
        Stream.concat(Stream.of(made), outbound.stream()).toList(),
        Stream.concat(Stream.of(served), inbound.stream()).toList());
  }

  /** Whether nobody on another machine can read what is said. */
  public boolean isPrivate() {
    return certificates != null || staysHere;
  }

  /** Whether only programs that the operator trusts can act as a node, and get the whole state. */
  public boolean trustsNodes() {
    return certificates != null || isOpen;
  }

  /** Whether a node may be at the other end; in plain text nobody can tell. */
  public boolean mayBeNode(Origin origin) {
    return certificates == null || origin.isNode();
  }

  /** What a caller is told for whom {@link #mayBeNode} is false. */
  public Status notANode(Origin origin) {
    return Status.PERMISSION_DENIED.withDescription(
        origin.advice().isEmpty()
            ? "only nodes call this, with a certificate of the nodes' CA"
            : "only nodes call this: " + origin.advice());
  }

  /**
   * Tells whose host names count where the CA is shared; call it before a port opens. Former
   * members count until the process ends, since a node that leaves takes part in its own removal.
   *
   * @param quoteProxies host:port of each
   */
  public void trackMembers(Membership membership, List<String> quoteProxies) {
    if (certificates != null) {
      List<String> proxies =
          quoteProxies.stream().map(proxy -> Member.Address.parse(proxy).host()).toList();
      certificates.trackMembers(() -> Stream.concat(membership.hosts(), proxies.stream()).toList());
    }
  }

  /** Empty in plain text. */
  public Optional<NodeCertificates> certificates() {
    return Optional.ofNullable(certificates);
  }

  /**
   * A channel that notices when the other side is gone, and does not take long for an attempt to
   * connect. Between attempts it still pauses longer and longer: who knows that it is time for
   * another one calls {@code resetConnectBackoff}.
   *
   * @param endpoint host:port
   */
  public NettyChannelBuilder to(String endpoint) {
    return NettyChannelBuilder.forTarget(endpoint, toNodes)
        .intercept(outbound)
        // An HTTP proxy that is set for all programs of a machine leads out of it, not to a node.
        .proxyDetector(address -> null)
        // Left alone, the system asks in ever longer intervals, and after a long cut the next
        // attempt would come long after the healing.
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, TransportLimits.PEER_CONNECT_MILLIS_MAX)
        .keepAliveTime(2L * TransportLimits.KEEP_ALIVE_SECONDS_MIN, TimeUnit.SECONDS)
        .keepAliveTimeout(TransportLimits.KEEP_ALIVE_SECONDS_MIN, TimeUnit.SECONDS);
  }

  /** A port for everybody, whose calls have an {@link Origin}. */
  public NettyServerBuilder serving(InetSocketAddress address) {
    NettyServerBuilder port =
        certificates == null
            ? NettyServerBuilder.forAddress(address)
            : NettyServerBuilder.forAddress(address, certificates.forEverybody());
    inbound.forEach(port::intercept);
    return port.addTransportFilter(Origin.finder(certificates, trusted));
  }
}
