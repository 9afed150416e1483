package io.rialto.node.cluster.join;

import io.rialto.node.ingress.reads.ReadThreads;
import io.rialto.node.member.Member;
import io.rialto.node.transport.TransportLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Tries whether this node can connect to addresses. Thread-safe. */
final class ReachabilityProbe implements AutoCloseable {

  private final ExecutorService threads =
      Executors.newCachedThreadPool(ReadThreads.named("rialto-ways"));

  /**
   * Tries all of them at the same time.
   *
   * @param endpoints host:port of each
   * @return ends with those that nobody takes a connection at
   */
  CompletableFuture<List<String>> closed(Collection<String> endpoints) {
    List<CompletableFuture<List<String>>> tries =
        endpoints.stream()
            .distinct()
            .map(
                endpoint ->
                    CompletableFuture.supplyAsync(
                        () -> isOpen(endpoint) ? List.<String>of() : List.of(endpoint), threads))
            .toList();
    return CompletableFuture.allOf(tries.toArray(CompletableFuture[]::new))
        .thenApply(done -> tries.stream().flatMap(one -> one.join().stream()).sorted().toList());
  }

  private static boolean isOpen(String endpoint) {
    try (Socket socket = new Socket()) {
      Member.Address address = Member.Address.parse(endpoint);
      socket.connect(
          new InetSocketAddress(address.host(), address.port()),
          TransportLimits.PEER_CONNECT_MILLIS_MAX);
      return true;
    } catch (IOException | IllegalArgumentException nobody) {
      return false;
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
