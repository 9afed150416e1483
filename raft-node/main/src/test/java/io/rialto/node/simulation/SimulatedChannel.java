package io.rialto.node.simulation;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * A client's channel to one node. It connects when a call needs it: a dead node refuses, a paused
 * or partitioned one keeps the call waiting. The client notices a broken connection only after a
 * while, and until then sends into it.
 */
final class SimulatedChannel extends ManagedChannel {
  private static final long CHECK_MICROS = 100 * VirtualTime.MILLIS;

  /** A TCP connection to one incarnation of a node's process. */
  record Connection(SimulatedNode node, long incarnation, long age) {

    boolean isIntact() {
      return node.process.isAlive()
          && node.process.incarnation() == incarnation
          && node.connectionAge() == age;
    }

    boolean carries() {
      return isIntact() && !node.isCutOffFromClients();
    }
  }

  private final World world;
  private final ClientProcess client;
  private final NodeService service;
  private final SimulatedNode node;
  private final Executor executor;
  private final Set<SimulatedCall<?, ?>> calls = new LinkedHashSet<>();
  private Connection connection;
  private boolean checking;
  private boolean shutDown;

  SimulatedChannel(World world, ClientProcess client, NodeService service, Executor executor) {
    this.world = world;
    this.client = client;
    this.service = service;
    this.node = service.node();
    this.executor = executor;
  }

  @Override
  public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
    return new SimulatedCall<>(world, this, service, method, options, executor);
  }

  /** Gives the call a connection as soon as there is one, or fails it. */
  void attach(SimulatedCall<?, ?> call) {
    if (shutDown) {
      call.end(Status.UNAVAILABLE.withDescription("the channel is shut down"));
      return;
    }
    if (calls.isEmpty() && connection != null && !connection.isIntact()) {
      connection = null;
    }
    calls.add(call);
    if (connection != null) {
      call.connected(connection);
    }
    checkAfter(connection == null ? world.chance().between(200, 3_000) : CHECK_MICROS);
  }

  void detach(SimulatedCall<?, ?> call) {
    calls.remove(call);
  }

  private void checkAfter(long micros) {
    if (!checking) {
      checking = true;
      world.time().after(micros, this::check);
    }
  }

  private void check() {
    checking = false;
    if (calls.isEmpty() || !client.isRunning()) {
      return;
    }
    if (connection == null) {
      dial();
    } else if (!connection.isIntact()) {
      world.met(Happening.CONNECTION_BROKEN);
      world.event(client.name(), "loses its connection to " + node.id());
      failAll("connection reset");
    }
    checkAfter(CHECK_MICROS);
  }

  private void dial() {
    if (node.isCutOffFromClients() || node.process.isPaused()) {
      return;
    }
    if (node.process.isAlive()) {
      connection = new Connection(node, node.process.incarnation(), node.connectionAge());
      List.copyOf(calls).forEach(call -> call.connected(connection));
    } else {
      failAll("connection refused");
    }
  }

  private void failAll(String why) {
    connection = null;
    List.copyOf(calls).forEach(call -> call.end(Status.UNAVAILABLE.withDescription(why)));
  }

  @Override
  public ConnectivityState getState(boolean requestConnection) {
    return connection == null ? ConnectivityState.IDLE : ConnectivityState.READY;
  }

  @Override
  public String authority() {
    return ClientNetwork.endpointOf(node.id());
  }

  @Override
  public ManagedChannel shutdown() {
    shutDown = true;
    return this;
  }

  @Override
  public ManagedChannel shutdownNow() {
    failAll("the channel is shut down");
    return shutdown();
  }

  @Override
  public boolean isShutdown() {
    return shutDown;
  }

  @Override
  public boolean isTerminated() {
    return shutDown && calls.isEmpty();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return isTerminated();
  }
}
