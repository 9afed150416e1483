package io.rialto.chaos.experiments;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.chaos.cluster.GuardedServer;
import io.rialto.chaos.experiments.Shopper.Request;
import io.rialto.chaos.experiments.Shopper.Times;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.plugin.Contract;
import io.rialto.machine.plugin.MachineJar;
import io.rialto.proto.trading.Consistency;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Experiment f: the bookstore, known by its jar alone, through two front ends, one of them with a
 * cache.
 */
final class BookstoreRun {
  private static final int COPIES = 900_000;

  private final ExperimentClusters clusters;
  private final ExperimentSizes sizes;
  private final MachineJar bookstore;

  BookstoreRun(ExperimentClusters clusters) {
    this.clusters = clusters;
    this.sizes = clusters.plan().sizes();
    this.bookstore = clusters.programs().machine("bookstore");
  }

  BookstoreResult run() throws IOException, InterruptedException {
    return clusters.measure(0, Optional.of(bookstore.path()), this::measure);
  }

  private BookstoreResult measure(ProcessCluster cluster) throws IOException, InterruptedException {
    try (GuardedServer first = frontEnd(cluster, true);
        GuardedServer second = frontEnd(cluster, false)) {
      Shopper cached = new Shopper(first.address());
      Shopper direct = new Shopper(second.address());
      crash(cluster, cached);
      Map<String, Integer> stock = stockOfEachNode(cluster);
      restock(cluster);
      for (Request request : Request.values()) {
        cached.send(request, sizes.requests());
        direct.send(request, sizes.requests());
      }
      List<BookstoreResult.Row> rows = new ArrayList<>();
      for (int clients : sizes.clients()) {
        rows.addAll(rows(cached, clients, true));
        rows.addAll(rows(direct, clients, false));
      }
      List<Times> misses = new ArrayList<>();
      List<Times> hits = new ArrayList<>();
      while (misses.size() < sizes.requests()) {
        cached.send(Request.BUY);
        misses.add(cached.send(Request.LOOKUP));
        hits.add(cached.send(Request.LOOKUP));
      }
      return new BookstoreResult(
          rows,
          Times.mean(hits.stream().filter(one -> one.hits() > 0).toList()),
          Times.mean(misses),
          stock);
    }
  }

  private GuardedServer frontEnd(ProcessCluster cluster, boolean hasCache) throws IOException {
    return new GuardedServer(
        clusters
            .programs()
            .verb(
                List.of(
                    "front-end", "--cluster=" + cluster.directory(), "--no-cache=" + !hasCache)),
        cluster.directory().resolve(hasCache ? "cached.log" : "direct.log"));
  }

  /**
   * Nine of ten copies are sold; the leader dies after the fourth, and the next one after the
   * seventh.
   */
  private void crash(ProcessCluster cluster, Shopper shopper)
      throws IOException, InterruptedException {
    shopper.send(Request.BUY, 4);
    for (int whileDead : List.of(2, 1)) {
      String leader = leader(cluster);
      cluster.kill(leader);
      shopper.send(Request.BUY, whileDead);
      cluster.launch(leader);
      cluster.awaitReady(leader);
      shopper.send(Request.BUY);
    }
  }

  private static String leader(ProcessCluster cluster) throws IOException, InterruptedException {
    try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      return statuses
          .awaitReadyLeader(Duration.ofMinutes(1))
          .orElseThrow(() -> new ExperimentException("no node leads"));
    }
  }

  private Map<String, Integer> stockOfEachNode(ProcessCluster cluster) throws IOException {
    Contract.Method lookup = bookstore.contract().query("bookstore.LookupRequest");
    Message query = TextFormat.parse("item: 1", lookup.request().getClass());
    long newest;
    try (RialtoClient client = RialtoClient.connect(cluster.file().clientOptions())) {
      newest = client.query(query, Consistency.STRICT).join().getLogIndex();
    }
    Map<String, Integer> stock = new TreeMap<>();
    for (ClusterFile.Node node : cluster.file().nodes()) {
      try (RialtoClient client = RialtoClient.connect(ClientOptions.of(List.of(node.endpoint())))) {
        // A node answers both itself, the first once it has applied that entry.
        client.dumpLog("", newest, newest, OutputStream.nullOutputStream());
        Message book = lookup.parseReply(client.query(query, Consistency.STALE).join().getBody());
        stock.put(
            node.id(), (int) book.getField(book.getDescriptorForType().findFieldByName("stock")));
      }
    }
    return stock;
  }

  private void restock(ProcessCluster cluster) throws IOException {
    Message restock =
        TextFormat.parse(
            "item: 1 copies: " + COPIES,
            bookstore.contract().command("bookstore.RestockRequest").request().getClass());
    try (RialtoClient client = RialtoClient.connect(cluster.file().clientOptions())) {
      CommandResult result = client.execute(Commands.call("owner", restock));
      if (result.kind() != CommandResult.Kind.DONE) {
        throw new ExperimentException("no books came in: " + result.reply().getMessage());
      }
    }
  }

  private List<BookstoreResult.Row> rows(Shopper shopper, int clients, boolean hasCache)
      throws IOException, InterruptedException {
    clusters
        .screen()
        .event(clients + " side by side, " + (hasCache ? "with" : "without") + " a cache");
    List<BookstoreResult.Row> rows = new ArrayList<>();
    ExecutorService threads = Executors.newFixedThreadPool(clients);
    try {
      for (Request request : Request.values()) {
        Callable<List<Times>> client = () -> shopper.send(request, sizes.requests());
        List<Times> all = new ArrayList<>();
        for (Future<List<Times>> ended : threads.invokeAll(Collections.nCopies(clients, client))) {
          all.addAll(ended.get());
        }
        rows.add(new BookstoreResult.Row(clients, hasCache, request.word(), Times.mean(all)));
      }
      return rows;
    } catch (ExecutionException e) {
      throw new ExperimentException("a request failed: " + e.getCause().getMessage(), e);
    } finally {
      threads.shutdownNow();
    }
  }
}
