package io.rialto.chaos.run;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.HealthPorts;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.chaos.fault.Fault;
import io.rialto.client.cli.LogInFile;
import io.rialto.client.sdk.AccessClient;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * What the scenario {@code archive} changes: audit events are archived within seconds, to a store
 * that has one trouble after the other, so the checker reads most of the dump from there.
 */
final class ArchiveFaults implements FaultSource, AutoCloseable {
  private static final Duration AFTER = Duration.ofSeconds(2);
  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);
  private static final List<FaultyStore.Trouble> TROUBLES =
      List.of(
          FaultyStore.Trouble.WRONG_BYTES,
          FaultyStore.Trouble.FULL,
          FaultyStore.Trouble.DOWN,
          FaultyStore.Trouble.SLOW);

  private final ProcessCluster cluster;
  private final FaultyStore store;
  private final HttpClient http = HttpClient.newHttpClient();
  private final AtomicLong turn;

  /** Sets a cluster up that has not been started. */
  ArchiveFaults(ProcessCluster cluster, long seed) throws IOException {
    this.cluster = cluster;
    this.turn = new AtomicLong(seed);
    new HealthPorts(cluster.directory()).open();
    for (String node : cluster.nodes()) {
      cluster.setEnvironment(
          node,
          Map.of(
              "AWS_ACCESS_KEY_ID",
              node,
              "AWS_SECRET_ACCESS_KEY",
              "chaos",
              "AWS_EC2_METADATA_DISABLED",
              "true"));
    }
    store = new FaultyStore();
  }

  /** Sets the policy of the running cluster. */
  void begin() throws IOException {
    ArchivePolicy policy =
        ArchivePolicy.newBuilder()
            .setTo("s3://chaos/run")
            .setS3Endpoint(store.endpoint())
            .setAfterMillis(AFTER.toMillis())
            .build();
    try (AccessClient client = AccessClient.connect(LogInFile.options(cluster.file()))) {
      AccessReply reply = client.call(ArchiveGrpc.getSetArchiveMethod(), policy);
      if (reply.getCode() != ResultCode.OK) {
        throw new ClusterException("the archive could not be set: " + reply.getMessage());
      }
    }
  }

  /** Twenty-four in a row have every trouble at every step. */
  @Override
  public Fault prepare(PlannedFault planned) {
    long number = turn.getAndIncrement();
    ArchiveBreak.Step[] steps = ArchiveBreak.Step.values();
    int round = Math.floorMod(number, TROUBLES.size() * steps.length) / (2 * steps.length);
    return new ArchiveBreak(
        this,
        cluster,
        store,
        TROUBLES.get(Math.floorMod(number + round, TROUBLES.size())),
        steps[Math.floorMod(number, steps.length)]);
  }

  /** Waits until the metric of {@code RialtoArchiveFailing} is 1 on some node, or 0 on all. */
  void awaitAlarm(boolean isRaised, Duration patience) throws IOException, InterruptedException {
    if (!becomes(() -> hasAlarm() == isRaised, patience)) {
      throw new IOException(
          isRaised ? "no node raised the archive's alarm" : "the archive's alarm stays raised");
    }
  }

  private boolean hasAlarm() {
    return cluster.nodes().stream().anyMatch(node -> metric(node, "rialto_archive_alarm") == 1);
  }

  private static boolean becomes(BooleanSupplier condition, Duration patience)
      throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(500);
    }
    return true;
  }

  /** 0 if the node does not answer. */
  long watermark(String node) {
    return metric(node, "rialto_archive_log_index");
  }

  private long metric(String node, String name) {
    String endpoint = new HealthPorts(cluster.directory()).of(node).orElseThrow();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + endpoint + "/metrics"))
            .timeout(ANSWER_MAX)
            .build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofLines())
        .thenApply(
            page ->
                page.body()
                    .filter(line -> line.startsWith(name + " "))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length())))
                    .sum())
        .exceptionally(silent -> 0L)
        .join();
  }

  @Override
  public void finish(Problems problems) throws InterruptedException {
    // After a short run the nodes may still be in their pause before a retry.
    if (!becomes(
        () -> cluster.nodes().stream().allMatch(node -> watermark(node) > 0),
        RunLimits.HEALTH_MAX)) {
      problems.add("not-archived", "no audit event was archived");
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
