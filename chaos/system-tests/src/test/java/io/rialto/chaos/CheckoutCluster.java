package io.rialto.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.CurrentCluster;
import io.rialto.node.NodeCluster;
import io.rialto.node.member.Member;
import io.rialto.quoteproxy.Endpoint;
import io.rialto.quoteproxy.legacy.HedgeOptions;
import io.rialto.quoteproxy.legacy.SourceOptions;
import io.rialto.quoteproxy.proxy.Policy;
import io.rialto.quoteproxy.proxy.ProxyOptions;
import io.rialto.quoteproxy.proxy.QuoteProxy;
import io.rialto.quoteproxy.simulator.QuoteSimulator;
import io.rialto.quoteproxy.simulator.SimulatorOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;

/**
 * What {@code cluster up} starts, but in this JVM: a {@link NodeCluster} of three, a quote proxy
 * and a simulator without delays. Its {@code cluster.json} makes it the checkout's current cluster.
 */
record CheckoutCluster(NodeCluster nodes, QuoteProxy proxy, QuoteSimulator simulator)
    implements AutoCloseable {
  private static final Endpoint ANY_PORT = new Endpoint("127.0.0.1", 0);

  static CheckoutCluster start(LinkedCheckout checkout)
      throws IOException, GeneralSecurityException {
    Path directory = checkout.path("cluster");
    Path keys = directory.resolve("quote-proxy");
    QuoteSimulator simulator =
        QuoteSimulator.start(SimulatorOptions.standard(ANY_PORT, 1).withDelayScale(0));
    SourceOptions source = new SourceOptions(simulator.endpoint(), 64, 10_000, 5_000);
    QuoteProxy proxy =
        QuoteProxy.start(
            new ProxyOptions(
                ANY_PORT,
                source,
                keys,
                "proxy1",
                Policy.THRIFTY,
                new HedgeOptions(90, 20),
                Optional.empty()));

    NodeCluster nodes = new NodeCluster(directory, "n1", "n2", "n3");
    nodes.addOptions(
        "--quote-proxy=" + proxy.endpoint(), "--quote-keys=" + keys.resolve("quote-keys.txt"));
    nodes.startAll();
    nodes.awaitReady();

    List<ClusterFile.Node> listed =
        nodes.members().stream().map(member -> describe(member, nodes)).toList();
    new ClusterFile(nodes.clusterId(), directory.toString(), listed, null, null).save(directory);
    CurrentCluster.become(checkout.path("").getParent(), directory);
    return new CheckoutCluster(nodes, proxy, simulator);
  }

  /** Without a process id, so that no subcommand signals this JVM. */
  private static ClusterFile.Node describe(Member member, NodeCluster nodes) {
    String data = nodes.directoryOf(member.id()).toString();
    return new ClusterFile.Node(
        member.id(), member.raft().toString(), member.service().toString(), 0, data + ".log", data);
  }

  @Override
  public void close() throws IOException {
    try (simulator;
        proxy;
        nodes) {
      assertThat(nodes.halts).isEmpty();
    }
  }
}
