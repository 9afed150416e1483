package io.rialto.client.scripted;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Channels to scripted nodes that take no time and no thread, with deadlines on a {@link
 * VirtualClock}. A node that is closed, or not in the list, refuses connections. One thread at a
 * time.
 */
public final class InMemoryNetwork {

  /** An attribute of each server call that has a deadline, which a real node has in its context. */
  public static final Attributes.Key<Deadline> DEADLINE = Attributes.Key.create("deadline");

  private final VirtualClock clock;
  private final List<InMemoryServer> nodes;
  private final Set<InMemoryServer> paused = new HashSet<>();

  public InMemoryNetwork(VirtualClock clock, List<? extends InMemoryServer> nodes) {
    this.clock = clock;
    this.nodes = List.copyOf(nodes);
  }

  /** The node takes no more connections and no more requests, and closes nothing. */
  public void pause(InMemoryServer node) {
    paused.add(node);
  }

  /** A channel to a node; the executor runs the listeners of its calls. */
  public ManagedChannel open(String endpoint, Executor executor) {
    return new InMemoryChannel(endpoint, executor);
  }

  private final class InMemoryChannel extends ManagedChannel {
    private final String endpoint;
    private final Executor executor;
    private final List<InMemoryCall<?, ?>> calls = new ArrayList<>();
    private boolean shutDown;

    InMemoryChannel(String endpoint, Executor executor) {
      this.endpoint = endpoint;
      this.executor = executor;
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
      InMemoryServer node =
          nodes.stream().filter(each -> each.endpoint().equals(endpoint)).findAny().orElse(null);
      InMemoryCall<Q, R> call =
          new InMemoryCall<>(clock, executor, node, () -> paused.contains(node), method, options);
      calls.add(call);
      return call;
    }

    @Override
    public String authority() {
      return endpoint;
    }

    @Override
    public ConnectivityState getState(boolean requestConnection) {
      return shutDown ? ConnectivityState.SHUTDOWN : ConnectivityState.READY;
    }

    @Override
    public ManagedChannel shutdown() {
      shutDown = true;
      return this;
    }

    @Override
    public ManagedChannel shutdownNow() {
      List.copyOf(calls).forEach(call -> call.end(Status.UNAVAILABLE));
      return shutdown();
    }

    @Override
    public boolean isShutdown() {
      return shutDown;
    }

    @Override
    public boolean isTerminated() {
      return shutDown;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return shutDown;
    }
  }
}
