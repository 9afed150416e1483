package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.chaos.BuiltPrograms;
import io.rialto.chaos.check.CheckOutcome;
import io.rialto.chaos.check.CheckText;
import io.rialto.chaos.check.HistoryCheck;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.cluster.ClusterKind;
import io.rialto.chaos.history.Answer;
import io.rialto.chaos.history.Call;
import io.rialto.chaos.history.HistoryReader;
import io.rialto.chaos.history.HistoryRecord;
import io.rialto.chaos.history.HistoryWriter;
import io.rialto.client.cli.ClusterFile;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.SummaryReply;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Backups are taken of a cluster on which everything is broken. Then a hundred of its moments are
 * restored, and the checker judges what each of them holds as it judges what a client has read.
 */
@Tag("P1")
@Tag("full")
@Tag("suite-durability")
class RestoredMomentsIT {

  private static final Pattern BACKED_UP = Pattern.compile("\"logIndex\":(\\d+)");
  private static final Pattern CHECKPOINT = Pattern.compile("\"checkpointLogIndex\":(\\d+)");
  private static final Quota QUOTA = new Quota(3_000, 9, 9);
  private static final int MOMENTS = 100;
  private static final long SEED = 6;
  private static final long PAUSE_MILLIS = 6_000;

  private final CountDownLatch over = new CountDownLatch(1);
  private final List<String> said = new CopyOnWriteArrayList<>();

  /** Keeps its cluster until a backup has begun after the last fault, and has ended well. */
  private final class BackedUpRun extends ShortRun {
    BackedUpRun() {
      super(ClusterKind.PROCESSES, QUOTA);
    }

    @Override
    public void ends() {
      int before = backups();
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() -> assertThat(backups()).as("%s", said).isGreaterThan(before + 1));
      // A later one would hold moments that the run's audit logs do not reach.
      over.countDown();
    }

    private int backups() {
      return indexes(BACKED_UP, String.join("\n", said)).length;
    }
  }

  @Test
  void aHundredMomentsOfARunOfEverythingAreWhatTheCheckerSaysOfThem() throws Exception {
    Path directory =
        Files.createTempDirectory(Path.of("target").toAbsolutePath(), "restored-").resolve("run");
    Path folder = directory.resolveSibling("backups");
    Thread backups = new Thread(() -> keepBackingUp(directory.resolve("cluster"), folder));
    backups.start();
    try {
      new BackedUpRun().requirePass(SEED, directory);
    } finally {
      over.countDown();
      backups.join();
    }

    String log = String.join("\n", said);
    long[] ends = indexes(BACKED_UP, log);
    assertThat(ends).as(log).hasSizeGreaterThan(1);
    long first = indexes(CHECKPOINT, log)[0];
    long last = ends[ends.length - 1];
    assertThat(last - first).as(log).isGreaterThanOrEqualTo(MOMENTS);
    LongStream moments = new Random(SEED).longs(first, last + 1).distinct().limit(MOMENTS).sorted();
    SortedMap<Long, List<SummaryReply>> restored = restore(folder, moments);
    assertThat(restored).hasSize(MOMENTS);
    Path partly = folder.resolveSibling("partly");
    assertThat(
            run(
                "restore",
                folder.toString(),
                "--at=" + last + "," + 1_000 * last,
                "--accounts=" + partly))
        .endsWith("exit code 1");
    assertThat(partly).doesNotExist();
    Path history = directory.resolve("history-and-restored.jsonl.gz");
    addReads(directory.resolve("history.jsonl.gz"), restored, history);
    CheckOutcome outcome = HistoryCheck.check(history);

    assertThat(outcome.judgement()).as(CheckText.text(outcome)).isEqualTo(Judgement.PASS);
  }

  /** Until the run is over; that some fail while nodes are dead is part of it. */
  private void keepBackingUp(Path cluster, Path folder) {
    try {
      while (!over.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
        if (Files.exists(cluster.resolve(ClusterFile.NAME))) {
          said.add(
              run(
                  "backup",
                  folder.toString(),
                  "--json",
                  "--endpoints=" + String.join(",", ClusterFile.load(cluster).endpoints())));
        }
      }
    } catch (IOException | InterruptedException e) {
      said.add(e.toString());
    }
  }

  private static String run(String... words) throws IOException, InterruptedException {
    Process program =
        new ProcessBuilder(BuiltPrograms.find().backup(List.of(words)))
            .redirectErrorStream(true)
            .start();
    String text = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return text + "exit code " + program.waitFor();
  }

  private static long[] indexes(Pattern pattern, String text) {
    return pattern.matcher(text).results().mapToLong(RestoredMomentsIT::number).toArray();
  }

  private static long number(MatchResult found) {
    return Long.parseLong(found.group(1));
  }

  /** All accounts, by log index. */
  private static SortedMap<Long, List<SummaryReply>> restore(Path folder, LongStream moments)
      throws IOException, InterruptedException {
    Path accounts = folder.resolveSibling("accounts");
    String at = moments.mapToObj(Long::toString).collect(Collectors.joining(","));
    assertThat(run("restore", folder.toString(), "--at=" + at, "--accounts=" + accounts))
        .endsWith("exit code 0");
    SortedMap<Long, List<SummaryReply>> restored = new TreeMap<>();
    try (InputStream in = new BufferedInputStream(Files.newInputStream(accounts))) {
      for (SummaryReply reply = SummaryReply.parseDelimitedFrom(in);
          reply != null;
          reply = SummaryReply.parseDelimitedFrom(in)) {
        List<SummaryReply> moment =
            restored.computeIfAbsent(reply.getLogIndex(), index -> new ArrayList<>());
        if (reply.hasSummary()) {
          moment.add(reply);
        }
      }
    }
    return restored;
  }

  /** As if somebody had read them all before the run ended. */
  private static void addReads(
      Path recorded, SortedMap<Long, List<SummaryReply>> restored, Path file) throws IOException {
    AtomicLong operations = new AtomicLong();
    HistoryReader.read(
        recorded,
        line -> {
          if (line instanceof HistoryRecord.Invoked call) {
            operations.accumulateAndGet(call.operation(), Math::max);
          }
        });
    try (HistoryWriter history = HistoryWriter.create(file)) {
      HistoryReader.read(
          recorded,
          line -> {
            if (line instanceof HistoryRecord.RunEnded) {
              restored.forEach(
                  (index, accounts) ->
                      addRead(
                          history, line.nanos(), operations.incrementAndGet(), index, accounts));
            }
            history.write(line);
          });
    }
  }

  private static void addRead(
      HistoryWriter history,
      long nanos,
      long operation,
      long logIndex,
      List<SummaryReply> accounts) {
    String reader = "restored-" + logIndex;
    Call read = new Call.ReadAll(Consistency.STALE);
    history.write(new HistoryRecord.Invoked(nanos, operation, reader, reader, read));
    accounts.forEach(
        account -> history.write(new HistoryRecord.AccountRead(nanos, operation, account)));
    history.write(
        new HistoryRecord.Returned(nanos, operation, nanos, new Answer.OfReadAll(logIndex, "")));
  }
}
