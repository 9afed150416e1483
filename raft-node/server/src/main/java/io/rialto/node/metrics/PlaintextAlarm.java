package io.rialto.node.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.StateView;
import io.rialto.node.store.StoreException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports authentication without TLS beyond loopback. Enabling it there is refused, but a node can
 * be restarted without {@code --tls}, and learns only from its state that authentication is on.
 */
public final class PlaintextAlarm implements MeterBinder {
  private static final Logger LOG = LoggerFactory.getLogger(PlaintextAlarm.class);

  private final boolean isPrivate;
  private final Supplier<StateView> state;
  private volatile boolean isRaised;

  /** A node whose transport is private, by TLS or on loopback, never raises it. */
  public PlaintextAlarm(boolean isPrivate, Supplier<StateView> state) {
    this.isPrivate = isPrivate;
    this.state = state;
  }

  /** Call it now and then, from one thread. */
  public void check() {
    if (isPrivate) {
      return;
    }
    try (StateView view = state.get()) {
      boolean isEnabled = AccessReader.state(view).isClosed();
      if (isEnabled && !isRaised) {
        LOG.error(
            "authentication is enabled, but this node runs without --tls beyond loopback: passwords"
                + " and tokens can be read on the network, and anyone who reaches its ports can act"
                + " as a node. Restart all nodes and quote proxies with --tls, then change passwords");
      }
      isRaised = isEnabled;
    } catch (NotOpenException | StoreException e) {
      LOG.debug("the state cannot be read now", e);
    }
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("rialto.authentication.without.tls", () -> isRaised ? 1 : 0)
        .description("1 while authentication is enabled without TLS beyond loopback, else 0.")
        .register(registry);
  }
}
