package io.rialto.chaos.bench;

import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.terminal.ProgressScreen;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.trading.Command;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * What rankings cost commands: windows without and with them alternate on one cluster. The leader
 * serves both.
 *
 * @param plan the load: its users are the accounts, and its symbols the holdings of each
 * @param rounds pairs of windows
 */
public record RankingBench(LoadPlan plan, int rounds) {
  /** As many as a node ranks. */
  private static final int ACCOUNTS_MAX = 200_000;

  private static final int HOLDINGS_MAX = 20;
  private static final int SYMBOLS = 26;
  private static final long CASH_CENTS = 10_000_000_00;

  public RankingBench {
    if (!plan.isOpenLoop() || rounds < 1) {
      throw new IllegalArgumentException("--rate and --rounds must be 1 or more");
    }
    requireSize(plan.users(), plan.symbols());
  }

  /** Throws {@link IllegalArgumentException} that names the options. */
  public static void requireSize(int accounts, int holdings) {
    if (accounts < 1 || accounts > ACCOUNTS_MAX || holdings < 1 || holdings > HOLDINGS_MAX) {
      throw new IllegalArgumentException(
          "--accounts must be 1 to " + ACCOUNTS_MAX + ", and --holdings 1 to " + HOLDINGS_MAX);
    }
  }

  /** Blocks until all is done. The exception says why there are no figures. */
  public RankingOutcome run(Programs programs, ProgressScreen screen)
      throws IOException, InterruptedException {
    return BenchRun.onCluster(
        BenchRun.Setting.of(plan, false), programs, screen, cluster -> measure(cluster, screen));
  }

  private RankingOutcome measure(ProcessCluster cluster, ProgressScreen screen)
      throws IOException, InterruptedException {
    MeasuredCluster measured = new MeasuredCluster(cluster);
    ClientOptions leader =
        ClientOptions.of(List.of(cluster.file().node(measured.leader()).endpoint()))
            .withDeadline(BenchLimits.COMMAND_DEADLINE)
            .withCommandsInFlightMax(BenchLimits.LOADING_IN_FLIGHT);
    List<Command> deposits =
        IntStream.range(0, plan.users()).mapToObj(account -> deposit(account, 1)).toList();
    List<WindowLatencies> alone = new ArrayList<>();
    List<WindowLatencies> beside = new ArrayList<>();
    List<RankingOutcome.Read> reads = new ArrayList<>();
    try (RialtoClient client = RialtoClient.connect(leader);
        LoadClients load =
            new LoadClients(List.of(new RialtoTarget(leader, plan, deposits)), plan, screen)) {
      openAccounts(client, screen);
      measured.awaitIdle();
      load.start();
      List<RankingOutcome.Read> warmUp =
          rankDuring(client, 0, () -> load.warmUp(plan.warmUp().toSeconds()));
      long warmIndex = warmUp.get(warmUp.size() - 1).logIndex();
      long seconds = plan.window().toSeconds();
      for (int round = 0; round < rounds; round++) {
        alone.addAll(load.measure(seconds).latencies());
        reads.addAll(
            rankDuring(client, warmIndex, () -> beside.addAll(load.measure(seconds).latencies())));
      }
      load.drain();
      LoadCounts counts = load.counts();
      return new RankingOutcome(
          plan,
          WindowLatencies.micros(alone),
          WindowLatencies.micros(beside),
          reads,
          counts.rejected() + counts.failed());
    }
  }

  private void openAccounts(RialtoClient client, ProgressScreen screen) throws BenchException {
    Queue<CompletableFuture<CommandResult>> inFlight = new ArrayDeque<>();
    screen.workloadStarts("opening accounts", plan.users());
    try {
      for (int account = 0; account < plan.users(); account++) {
        inFlight.add(client.submit(deposit(account, CASH_CENTS + account)));
        for (int holding = 0; holding < plan.symbols(); holding++) {
          inFlight.add(client.submit(buy(account, holding)));
        }
        awaitAllBut(BenchLimits.LOADING_IN_FLIGHT / 2, inFlight);
        screen.workloadProgress(account);
      }
      awaitAllBut(0, inFlight);
    } finally {
      screen.workloadEnds();
    }
  }

  private static void awaitAllBut(int left, Queue<CompletableFuture<CommandResult>> inFlight)
      throws BenchException {
    while (inFlight.size() > left) {
      CommandResult result = inFlight.remove().join();
      if (result.kind() != CommandResult.Kind.DONE) {
        throw new BenchException("an account could not be filled: " + result.reply().getMessage());
      }
    }
  }

  private static Command deposit(int account, long cents) {
    return Commands.add(AccountLoader.user(account), cents);
  }

  /** Symbols and sizes vary, so that returns differ once prices have moved. */
  private static Command buy(int account, int holding) {
    String symbol = "R" + (char) ('A' + (account + holding) % SYMBOLS);
    return Commands.call(
        AccountLoader.user(account),
        PlaceOrderRequest.newBuilder()
            .setClientId(symbol)
            .setSymbol(symbol)
            .setSide("buy")
            .setType("market")
            .setShares(1L + account % 19)
            .build());
  }

  private interface Phase {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Reads whole rankings back to back, and finishes the last one before the next phase. One up to
   * {@code warmIndex} is left out: the node has kept it from the warm-up.
   */
  private List<RankingOutcome.Read> rankDuring(RialtoClient client, long warmIndex, Phase phase)
      throws IOException, InterruptedException {
    AtomicBoolean isOver = new AtomicBoolean();
    FutureTask<List<RankingOutcome.Read>> reader =
        new FutureTask<>(
            () -> {
              List<RankingOutcome.Read> reads = new ArrayList<>();
              do {
                RankingOutcome.Read read = readRanking(client);
                if (read.logIndex() > warmIndex) {
                  reads.add(read);
                }
              } while (!isOver.get() || reads.isEmpty());
              return reads;
            });
    new Thread(reader, "ranking-reader").start();
    try {
      phase.run();
    } finally {
      isOver.set(true);
    }
    try {
      return reader.get();
    } catch (ExecutionException failed) {
      throw new BenchException("a ranking failed: " + failed.getCause().getMessage());
    }
  }

  /** It keeps no page: collecting them in this JVM would count as the commands' latency. */
  private RankingOutcome.Read readRanking(RialtoClient client) {
    long startNanos = System.nanoTime();
    GetRankingRequest.Builder request = GetRankingRequest.newBuilder().setLimit(1_000);
    Set<Long> logIndexes = new HashSet<>();
    long ranked = 0;
    RankingPage page;
    do {
      page = client.trading().ranking(request.build()).join().orElseThrow();
      logIndexes.add(page.getLogIndex());
      ranked += page.getAccountsList().stream().filter(account -> account.getRank() > 0).count();
      request.setAfter(page.getNext());
    } while (!page.getNext().isEmpty());
    return new RankingOutcome.Read(
        page.getLogIndex(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos),
        logIndexes.size() == 1 && ranked == plan.users());
  }
}
