package io.rialto.chaos.bench;

import io.rialto.admin.cluster.NodeRuntime;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.terminal.ProgressScreen;
import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.trading.Consistency;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * What lasting client ids cost: deposits of one cent, each a unary call with a client id of its own
 * and no request id, and then the first one again.
 *
 * @param keep whether the cluster's folder stays
 */
public record TransfersBench(int transfers, int accounts, boolean keep) {
  private static final int TRANSFERS_MAX = 100_000_000;
  private static final int CLIENTS = 4;

  /** Below what a node takes on so many connections. */
  private static final int IN_FLIGHT = CLIENTS * 200;

  public TransfersBench {
    if (transfers < 1 || transfers > TRANSFERS_MAX || accounts < 1) {
      throw new IllegalArgumentException(
          "--transfers must be 1 to " + TRANSFERS_MAX + ", and --accounts 1 or more");
    }
  }

  /** Blocks until all is done. The exception says why there are no figures. */
  public TransfersOutcome run(Programs programs, ProgressScreen screen)
      throws IOException, InterruptedException {
    return BenchRun.onCluster(
        new BenchRun.Setting(
            BenchLimits.NODES, NodeRuntime.HEAP_MEGABYTES, List.of(), false, keep, 0),
        programs,
        screen,
        cluster -> {
          ClientOptions options =
              cluster.file().clientOptions().withDeadline(BenchLimits.COMMAND_DEADLINE);
          List<RialtoClient> clients =
              Stream.generate(() -> RialtoClient.connect(options)).limit(CLIENTS).toList();
          try {
            return measure(cluster, clients, screen);
          } finally {
            clients.forEach(RialtoClient::abort);
          }
        });
  }

  private TransfersOutcome measure(
      ProcessCluster cluster, List<RialtoClient> clients, ProgressScreen screen)
      throws IOException, InterruptedException {
    RialtoClient client = clients.get(0);
    MakeTransferRequest repeated = TradingRequests.deposit();
    long startNanos = System.nanoTime();
    CallResult<Transfer> first = deposit(client, 0, repeated).join();
    requireDone(first);
    depositTheRest(clients, screen);
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    screen.event(transfers + " transfers in " + millis + " ms");
    CallResult<Transfer> repeat = deposit(client, 0, repeated).join();
    requireDone(repeat);
    AtomicLong cashCents = new AtomicLong();
    client.summaries(
        Consistency.STRICT, read -> cashCents.addAndGet(read.getSummary().getCashCents()));
    return new TransfersOutcome(
        transfers,
        millis,
        stateBytes(cluster, client),
        repeat.reply().getDuplicate() && repeat.body().equals(first.body()),
        cashCents.get() == transfers,
        new MeasuredCluster(cluster).compareReplicas().agrees());
  }

  private void depositTheRest(List<RialtoClient> clients, ProgressScreen screen)
      throws BenchException {
    Queue<CompletableFuture<CallResult<Transfer>>> inFlight = new ArrayDeque<>();
    screen.workloadStarts("transfers", transfers);
    try {
      for (int done = 1; done < transfers; done++) {
        while (inFlight.size() < Math.min(IN_FLIGHT, transfers - done)) {
          int number = done + inFlight.size();
          inFlight.add(deposit(clients.get(number % CLIENTS), number, TradingRequests.deposit()));
        }
        requireDone(inFlight.remove().join());
        screen.workloadProgress(done + 1L);
      }
    } finally {
      screen.workloadEnds();
    }
  }

  private CompletableFuture<CallResult<Transfer>> deposit(
      RialtoClient client, int number, MakeTransferRequest request) {
    return client.trading().transfer(AccountLoader.user(number % accounts), request);
  }

  private static void requireDone(CallResult<Transfer> result) throws BenchException {
    if (!result.isDone()) {
      throw new BenchException("a transfer failed: " + result.reply().getMessage());
    }
  }

  /** A snapshot has the whole state on disk, and no files that a compaction has replaced. */
  private static long stateBytes(ProcessCluster cluster, RialtoClient client)
      throws BenchException, InterruptedException {
    String leader = cluster.file().node(new MeasuredCluster(cluster).leader()).endpoint();
    try {
      client.takeSnapshot(leader).get();
      return client.status(leader, 0).get().getSnapshots().getBytes();
    } catch (ExecutionException failed) {
      throw new BenchException("no snapshot was taken: " + failed.getCause().getMessage());
    }
  }
}
