package io.rialto.node.cluster.move;

import com.google.common.util.concurrent.Uninterruptibles;
import io.rialto.node.member.Member.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections at a port and closes them, so that others can check their route to it before
 * its server runs.
 */
final class PortHolder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PortHolder.class);

  private final ServerSocket socket = new ServerSocket();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("rialto-port-holder").unstarted(this::accept);

  PortHolder(Address address) throws IOException {
    try {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(address.host(), address.port()));
    } catch (IOException taken) {
      socket.close();
      throw new IOException(address + " cannot be bound: " + taken.getMessage(), taken);
    }
    thread.start();
  }

  private void accept() {
    try {
      while (true) {
        socket.accept().close();
      }
    } catch (IOException ended) {
      LOG.debug("no more connections are accepted", ended);
    }
  }

  /** The port is free when this returns. Any thread, also repeatedly. */
  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException failure) {
      LOG.warn("the held port cannot be closed", failure);
    }
    // A thread that is still in accept() keeps the port bound.
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
