package io.rialto.chaos.prove;

import com.google.protobuf.ByteString;
import io.rialto.chaos.audit.Claim;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.trading.Consistency;
import io.rialto.workloads.FinishedCommand;
import io.rialto.workloads.ReplayOptions;
import io.rialto.workloads.Replayer;
import io.rialto.workloads.WorkloadSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** One run of commands, and what became of them. Use once. */
final class Proof {

  /** Numbers are below 10^12, and runs begin seconds apart: each gets a million of its own. */
  private static final long NUMBERS_A_RUN = 1_000_000;

  private static final long RUNS = 900_000;

  private static final Duration HASHES_MAX = Duration.ofSeconds(20);
  private static final long LOOK_MILLIS = 200;

  private final RialtoClient client;
  private final List<String> endpoints;
  private final Silence silence;

  Proof(RialtoClient client, List<String> endpoints, Silence silence) {
    this.client = client;
    this.endpoints = endpoints;
    this.silence = silence;
  }

  /**
   * Sends so many commands, or fewer if it is stopped; blocks until all are answered or given up,
   * and have been looked for.
   *
   * @param rate commands a second
   */
  List<Claim> run(int count, double rate, BooleanSupplier isStopped)
      throws IOException, InterruptedException {
    long firstNumber = 1 + (System.currentTimeMillis() / 1_000 % RUNS) * NUMBERS_A_RUN;
    long before = logIndex();
    try (WorkloadSource source = new CashWorkload(firstNumber, count, isStopped)) {
      new Replayer(client, source, ReplayOptions.standard().withRate(rate), silence).run();
    }
    List<FinishedCommand> finished = silence.finished();
    ByteArrayOutputStream xml = new ByteArrayOutputStream();
    long after = client.dumpLog("", before + 1, logIndex(), xml);
    LogSearch search = new LogSearch();
    search.read(new ByteArrayInputStream(xml.toByteArray()));
    List<Claim> claims = new ArrayList<>(search.judge(finished));
    claims.add(replicas(after));
    return claims;
  }

  /** How far the log is, by a read that nothing older than now can answer. */
  private long logIndex() throws IOException {
    return client.summaries(Consistency.STRICT, account -> {});
  }

  /** Whether all nodes that run hold the same; one that was started lately is waited for. */
  private Claim replicas(long logIndex) throws InterruptedException {
    long deadline = System.nanoTime() + HASHES_MAX.toNanos();
    Set<ByteString> hashes = new HashSet<>();
    int known = 0;
    int running = 0;
    do {
      hashes.clear();
      known = 0;
      List<NodeStatus> nodes = statuses(logIndex);
      running = nodes.size();
      for (NodeStatus node : nodes) {
        if (!node.getHashAt().isEmpty()) {
          hashes.add(node.getHashAt());
          known++;
        }
      }
      if (known < running) {
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
    } while (known < running && System.nanoTime() < deadline);
    return new Claim(
        hashes.size() == 1 && known == running,
        "all replicas hold the same",
        known + " of " + running + " running nodes, at log index " + logIndex);
  }

  private List<NodeStatus> statuses(long logIndex) throws InterruptedException {
    Set<String> all = new HashSet<>(endpoints);
    List<NodeStatus> first = ask(all, logIndex);
    first.forEach(
        node -> node.getMembersList().stream().map(Member::getEndpoint).forEach(all::add));
    return ask(all, logIndex);
  }

  private List<NodeStatus> ask(Set<String> nodes, long logIndex) throws InterruptedException {
    List<CompletableFuture<NodeStatus>> asked =
        nodes.stream().map(endpoint -> client.status(endpoint, logIndex)).toList();
    List<NodeStatus> answers = new ArrayList<>();
    for (CompletableFuture<NodeStatus> status : asked) {
      // What does not run holds nothing that could differ.
      answers.addAll(answer(status).stream().toList());
    }
    return answers;
  }

  private static Optional<NodeStatus> answer(CompletableFuture<NodeStatus> status)
      throws InterruptedException {
    try {
      return Optional.of(status.get());
    } catch (ExecutionException down) {
      return Optional.empty();
    }
  }
}
