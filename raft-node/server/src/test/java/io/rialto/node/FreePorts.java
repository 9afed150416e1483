package io.rialto.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Ports of the loopback interface that nothing listens on, for nodes that are started, and started
 * again. They lie below those that the system gives to connections, and in a block that this test
 * process has for itself: it listens on the block's first port for as long as it lives.
 */
public final class FreePorts {

  private static final int FIRST = 10_000;
  private static final int LAST = 16_999;
  private static final int OF_A_PROCESS = 500;

  private static final ServerSocket BLOCK = claim();
  private static int given;

  private FreePorts() {}

  private static ServerSocket claim() {
    for (int port = FIRST; port < LAST; port += OF_A_PROCESS) {
      ServerSocket first = listen(port);
      if (first != null) {
        return first;
      }
    }
    throw new IllegalStateException("no block of ports is free from " + FIRST + " to " + LAST);
  }

  /** One that was not given lately. */
  public static synchronized int next() {
    while (true) {
      given = given % (OF_A_PROCESS - 1) + 1;
      int port = BLOCK.getLocalPort() + given;
      if (isFree(port)) {
        return port;
      }
    }
  }

  public static boolean isFree(int port) {
    try (ServerSocket free = listen(port)) {
      return free != null;
    } catch (IOException e) {
      throw new IllegalStateException("port " + port + " cannot be closed", e);
    }
  }

  /** Several, each as {@link #next()} gives it. */
  public static List<Integer> next(int count) {
    return IntStream.range(0, count).mapToObj(i -> next()).toList();
  }

  /** Null if somebody has the port. */
  private static ServerSocket listen(int port) {
    try {
      return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    } catch (IOException taken) {
      return null;
    }
  }
}
