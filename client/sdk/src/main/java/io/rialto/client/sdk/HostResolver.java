package io.rialto.client.sdk;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * Looks up an endpoint's host with the JDK. gRPC's own resolver refuses names with an underscore,
 * and a fat jar loses it unless service files are merged. This one also ignores the JVM's proxy,
 * which is meant for the web and would refuse or log commands.
 *
 * <p>Everything but the lookup runs in the channel's synchronization context.
 */
final class HostResolver extends NameResolver {

  private static final String SCHEME = "rialto";

  static {
    NameResolverRegistry.getDefaultRegistry().register(new Provider());
  }

  private final InetSocketAddress address;
  private final Args channel;
  private Listener2 listener;
  private boolean isLookingUp;

  private HostResolver(InetSocketAddress address, Args channel) {
    this.address = address;
    this.channel = channel;
  }

  /** The gRPC target that selects this resolver for host:port. */
  static String target(String endpoint) {
    return SCHEME + ":///" + URLEncoder.encode(endpoint, StandardCharsets.UTF_8);
  }

  @Override
  public String getServiceAuthority() {
    return address.getHostString() + ":" + address.getPort();
  }

  @Override
  public void start(Listener2 listener) {
    this.listener = listener;
    refresh();
  }

  @Override
  public void refresh() {
    if (!isLookingUp) {
      isLookingUp = true;
      channel.getOffloadExecutor().execute(this::lookUp);
    }
  }

  @Override
  public void shutdown() {
    listener = null;
  }

  // The replacement of setAddresses is not in every gRPC that applications have.
  @SuppressWarnings("deprecation")
  private void lookUp() {
    String host = address.getHostString();
    try {
      List<EquivalentAddressGroup> found =
          Stream.of(InetAddress.getAllByName(host))
              .map(ip -> new EquivalentAddressGroup(new InetSocketAddress(ip, address.getPort())))
              .toList();
      finish(() -> listener.onResult(ResolutionResult.newBuilder().setAddresses(found).build()));
    } catch (UnknownHostException | RuntimeException e) {
      Status failure = Status.UNAVAILABLE.withDescription("Unable to resolve host " + host);
      finish(() -> listener.onError(failure.withCause(e)));
    }
  }

  private void finish(Runnable report) {
    channel
        .getSynchronizationContext()
        .execute(
            () -> {
              isLookingUp = false;
              if (listener != null) {
                report.run();
              }
            });
  }

  private static final class Provider extends NameResolverProvider {
    @Override
    public NameResolver newNameResolver(URI target, Args channel) {
      return SCHEME.equals(target.getScheme())
          ? new HostResolver(Channels.address(target.getPath().substring(1)), channel)
          : null;
    }

    @Override
    public String getDefaultScheme() {
      return SCHEME;
    }

    @Override
    protected boolean isAvailable() {
      return true;
    }

    /** The lowest, so that the application's own channels keep their default resolver. */
    @Override
    protected int priority() {
      return 0;
    }
  }
}
