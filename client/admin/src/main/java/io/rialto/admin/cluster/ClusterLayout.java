package io.rialto.admin.cluster;

import io.rialto.admin.certificates.CertificateMaker;
import io.rialto.client.cli.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Where everything of a cluster on this machine is: ports, logs, data. */
public final class ClusterLayout {

  private static final int PORTS_PER_NODE = 2;
  private static final int PORTS_OF_SERVICES = 2;

  private ClusterLayout() {}

  static Path nodeData(Path data, String id) {
    return data.resolve(id);
  }

  static Path nodeData(ClusterFile file, String id, boolean isReadReplica) {
    return Path.of(
        file.dataDirectory(), isReadReplica ? id + ClusterFile.Node.READ_REPLICA_SUFFIX : id);
  }

  /** What a node of this name has left, in either role. */
  static Optional<Path> formerData(ClusterFile file, String id) {
    return Stream.of(nodeData(file, id, false), nodeData(file, id, true))
        .filter(Files::exists)
        .findFirst();
  }

  /** The ids of the nodes. */
  public static List<String> nodes(ClusterPlan plan) {
    return IntStream.rangeClosed(1, plan.nodes()).mapToObj(number -> "n" + number).toList();
  }

  /** All members on the loopback interface. */
  public static ClusterFile onLoopback(ClusterPlan plan) throws ClusterException {
    return onLoopback(plan, nodes(plan));
  }

  /**
   * @param ids of the nodes, whatever their names
   */
  static ClusterFile onLoopback(ClusterPlan plan, List<String> ids) throws ClusterException {
    return of(plan, ids, member -> Programs.LOOPBACK);
  }

  /**
   * @param hosts the address on which a member listens
   */
  public static ClusterFile of(ClusterPlan plan, UnaryOperator<String> hosts)
      throws ClusterException {
    return of(plan, nodes(plan), hosts);
  }

  private static ClusterFile of(ClusterPlan plan, List<String> ids, UnaryOperator<String> hosts)
      throws ClusterException {
    Iterator<Integer> ports =
        Ports.free(PORTS_PER_NODE * ids.size() + PORTS_OF_SERVICES).iterator();
    List<ClusterFile.Node> nodes = new ArrayList<>();
    for (String id : ids) {
      nodes.add(
          new ClusterFile.Node(
              id,
              hosts.apply(id) + ":" + ports.next(),
              hosts.apply(id) + ":" + ports.next(),
              0,
              log(plan, id),
              nodeData(plan.data(), id).toString()));
    }
    return new ClusterFile(
        "rialto-" + UUID.randomUUID().toString().substring(0, 8),
        plan.data().toString(),
        nodes,
        service(
            plan,
            hosts,
            ProcessCluster.QUOTE_PROXY,
            ports.next(),
            nodeData(plan.data(), "quote-proxy").toString()),
        service(plan, hosts, ProcessCluster.QUOTE_SIMULATOR, ports.next(), null),
        plan.secure() ? plan.directory().resolve("tls").toString() : null,
        plan.machine().map(Path::toString).orElse(null));
  }

  /**
   * One more node beside those that are there.
   *
   * @param address RAFTHOST:PORT/HOST:PORT; empty for free ports of the loopback interface
   */
  static ClusterFile.Node newNode(
      ClusterFile file, Path directory, String id, Optional<String> address, boolean isReadReplica)
      throws ClusterException {
    List<String> endpoints =
        address.isPresent()
            ? List.of(address.get().split("/"))
            : Ports.free(PORTS_PER_NODE).stream().map(Programs::loopback).toList();
    if (endpoints.size() != PORTS_PER_NODE) {
      throw new ClusterException("address '" + address.get() + "' is not RAFTHOST:PORT/HOST:PORT");
    }
    return new ClusterFile.Node(
        id,
        endpoints.get(0),
        endpoints.get(1),
        0,
        directory.resolve(id + ".log").toString(),
        nodeData(file, id, isReadReplica).toString());
  }

  /** A simulator on a free port, for a cluster that had none. */
  static ClusterFile.Service newSimulator(Path directory) throws ClusterException {
    Path log = directory.resolve(ProcessCluster.QUOTE_SIMULATOR + ".log");
    return new ClusterFile.Service(
        Programs.loopback(Ports.free(1).get(0)), 0, log.toString(), null);
  }

  private static ClusterFile.Service service(
      ClusterPlan plan, UnaryOperator<String> hosts, String id, int port, String data) {
    return new ClusterFile.Service(hosts.apply(id) + ":" + port, 0, log(plan, id), data);
  }

  private static String log(ClusterPlan plan, String id) {
    return plan.directory().resolve(id + ".log").toString();
  }

  /** Makes the certificates of a cluster that speaks no plain text. */
  public static void makeCertificates(ClusterFile file) throws IOException {
    if (file.tls() != null) {
      CertificateMaker.make(Path.of(file.tls()), hosts(file));
    }
  }

  /** Under which names or addresses nodes and the quote proxy are called. */
  static Set<String> hosts(ClusterFile file) {
    Set<String> hosts = new TreeSet<>();
    for (ClusterFile.Node node : file.nodes()) {
      hosts.add(host(node.endpoint()));
      hosts.add(host(node.raftEndpoint()));
    }
    hosts.add(host(file.quoteProxy().endpoint()));
    return hosts;
  }

  private static String host(String endpoint) {
    return endpoint.substring(0, endpoint.lastIndexOf(':'));
  }

  /** The ids of the nodes, then those of the services. */
  static List<String> members(ClusterFile file) {
    List<String> members = new ArrayList<>();
    file.nodes().forEach(node -> members.add(node.id()));
    if (file.quoteProxy() != null) {
      members.add(ProcessCluster.QUOTE_PROXY);
    }
    if (file.quoteSimulator() != null) {
      members.add(ProcessCluster.QUOTE_SIMULATOR);
    }
    return members;
  }

  /** The addresses on which a member listens. */
  static List<String> endpoints(ClusterFile file, String member) {
    return switch (member) {
      case ProcessCluster.QUOTE_PROXY -> List.of(file.quoteProxy().endpoint());
      case ProcessCluster.QUOTE_SIMULATOR -> List.of(file.quoteSimulator().endpoint());
      default -> List.of(file.node(member).raftEndpoint(), file.node(member).endpoint());
    };
  }

  static void requireFreePorts(ClusterFile file, String member) throws ClusterException {
    for (String endpoint : endpoints(file, member)) {
      if (!Ports.isFree(endpoint)) {
        throw new ClusterException(
            "another program listens on "
                + endpoint
                + ", the address of "
                + member
                + ": stop it first");
      }
    }
  }

  public static ClusterFile withProcess(ClusterFile file, String member, long processId) {
    return switch (member) {
      case ProcessCluster.QUOTE_PROXY ->
          file.withQuoteProxy(file.quoteProxy().withProcessId(processId));
      case ProcessCluster.QUOTE_SIMULATOR ->
          file.withQuoteSimulator(file.quoteSimulator().withProcessId(processId));
      default -> file.withNode(file.node(member).withProcessId(processId));
    };
  }
}
