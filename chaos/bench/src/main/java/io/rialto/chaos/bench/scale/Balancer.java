package io.rialto.chaos.bench.scale;

import io.rialto.admin.cluster.Ports;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.bench.BenchException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * HAProxy with the shipped configuration. It knows every gateway's slot from the start, and finds
 * out by its health checks which are filled.
 */
final class Balancer {
  private static final String NAME = "haproxy";

  private final int slots;
  private final Processes processes;

  /** For each slot the gateway's port and its health port; in the end HAProxy's. */
  private final List<Integer> ports;

  /** Of the runtime API. Not in java.io.tmpdir, because a socket's path is limited to 97 bytes. */
  private final Path socket =
      Files.createTempDirectory(Path.of("/tmp"), "rialto-haproxy").resolve("api");

  Balancer(int slots, Processes processes) throws IOException {
    this.slots = slots;
    this.processes = processes;
    socket.getParent().toFile().deleteOnExit();
    socket.toFile().deleteOnExit();
    ports = Ports.free(2 * slots + 1);
  }

  int port(int slot) {
    return ports.get(2 * slot);
  }

  int healthPort(int slot) {
    return ports.get(2 * slot + 1);
  }

  /** Writes the adapted configuration to the folder; returns the URL. */
  String start(String haproxy, Path template, Path folder) throws IOException {
    String address = Programs.loopback(ports.get(2 * slots));
    String servers =
        IntStream.range(0, slots).mapToObj(this::server).collect(Collectors.joining("\n  "));
    String configuration =
        Files.readString(template)
            .replaceFirst("(?s)resolvers docker\n.*?\n\n", "")
            .replaceFirst("bind .*", "bind " + address)
            .replaceFirst("server-template .*", servers)
            .replace("\nglobal\n", "\nglobal\n  stats socket '" + socket + "' level admin\n");
    Path file = Files.writeString(folder.resolve("haproxy.cfg"), configuration);
    processes.start(NAME, List.of(haproxy, "-db", "-f", file.toString()));
    return "http://" + address;
  }

  private String server(int slot) {
    return "server g" + slot + " " + Programs.loopback(port(slot)) + " port " + healthPort(slot);
  }

  /** A drained gateway finishes its requests and gets no new ones. */
  void setDrained(int slot, boolean isDrained) throws IOException {
    String command = "set server gateways/g" + slot + " state " + (isDrained ? "drain" : "ready");
    try (SocketChannel api = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      api.write(StandardCharsets.US_ASCII.encode(command + "\n"));
      String error =
          new String(Channels.newInputStream(api).readAllBytes(), StandardCharsets.US_ASCII);
      if (!error.isBlank()) {
        throw new BenchException("HAProxy rejected \"" + command + "\": " + error.strip());
      }
    }
  }

  void requireRunning() throws BenchException {
    processes.requireRunning(NAME);
  }
}
