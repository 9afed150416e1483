package io.rialto.node.health;

import io.rialto.metrics.Metrics;
import io.rialto.node.member.Member;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP port of {@code --health}. It opens before the node reads its data, and stays open, so
 * that no liveness probe ends a long start.
 */
public final class HealthPort implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(HealthPort.class);

  private final List<Metrics> served = new ArrayList<>();
  private final Optional<HealthServer> server;
  private volatile Supplier<String> activity = () -> "starting";

  /** Opens nothing if the address is null. */
  public HealthPort(Member.Address address) throws IOException {
    server = address == null ? Optional.empty() : Optional.of(listen(address));
  }

  private HealthServer listen(Member.Address address) throws IOException {
    Metrics ofJvm = new Metrics();
    served.add(ofJvm);
    HealthServer opened =
        new HealthServer(
            new InetSocketAddress(address.host(), address.port()),
            () -> new Health(List.of(), List.of(activity.get())),
            ofJvm);
    LOG.info("health at http://{}:{}/live, /ready and /metrics", address.host(), opened.port());
    return opened;
  }

  /** Says why a node that has no parts yet is not ready. */
  public void busyWith(Supplier<String> reason) {
    activity = reason;
  }

  /** Reports on the node's parts from now on. */
  public void answerFrom(Supplier<Health> health, Metrics metrics) {
    served.add(metrics);
    server.ifPresent(open -> open.answerFrom(health, metrics));
  }

  @Override
  public void close() {
    server.ifPresent(HealthServer::close);
    served.forEach(Metrics::close);
  }
}
