package io.rialto.chaos.prove;

import com.google.protobuf.ByteString;
import io.rialto.admin.cluster.HashComparison;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
   * @throws IOException if there is no verdict, as when the commands did not reach the log
   */
  List<Claim> run(int count, double rate, BooleanSupplier isStopped)
      throws IOException, InterruptedException {
    if (ask(new HashSet<>(endpoints), 0).values().stream().anyMatch(NodeStatus::hasMachine)) {
      throw new IOException(
          "this test sends trading commands, and the cluster runs a custom state machine. Test"
              + " that with `rialto chaos --machine JAR`");
    }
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
    Optional<String> doubt = LogSearch.doubt(finished);
    if (doubt.isPresent() && claims.stream().allMatch(Claim::holds)) {
      throw new IOException("there is no verdict: " + doubt.get());
    }
    return claims;
  }

  /** How far the log is, by a read that nothing older than now can answer. */
  private long logIndex() throws IOException {
    return client.summaries(Consistency.STRICT, account -> {});
  }

  /** Whether all nodes that run hold the same; one that was started lately is waited for. */
  private Claim replicas(long logIndex) throws InterruptedException {
    long deadline = System.nanoTime() + HASHES_MAX.toNanos();
    Map<String, ByteString> hashes = hashesAt(logIndex);
    while (hashes.containsValue(ByteString.EMPTY) && System.nanoTime() < deadline) {
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      hashes = hashesAt(logIndex);
    }
    long known = hashes.values().stream().filter(hash -> !hash.isEmpty()).count();
    return new Claim(
        new HashComparison(logIndex, hashes).agrees(),
        "all replicas hold the same",
        known + " of " + hashes.size() + " running nodes, at log index " + logIndex);
  }

  private Map<String, ByteString> hashesAt(long logIndex) throws InterruptedException {
    Set<String> all = new HashSet<>(endpoints);
    for (NodeStatus node : ask(all, logIndex).values()) {
      node.getMembersList().stream().map(Member::getEndpoint).forEach(all::add);
    }
    Map<String, ByteString> hashes = new HashMap<>();
    ask(all, logIndex).forEach((endpoint, node) -> hashes.put(endpoint, node.getHashAt()));
    return hashes;
  }

  private Map<String, NodeStatus> ask(Set<String> nodes, long logIndex)
      throws InterruptedException {
    Map<String, CompletableFuture<NodeStatus>> asked = new HashMap<>();
    nodes.forEach(endpoint -> asked.put(endpoint, client.status(endpoint, logIndex)));
    Map<String, NodeStatus> answers = new HashMap<>();
    for (String endpoint : nodes) {
      try {
        answers.put(endpoint, asked.get(endpoint).get());
      } catch (ExecutionException down) {
        // What does not run holds nothing that could differ.
      }
    }
    return answers;
  }
}
