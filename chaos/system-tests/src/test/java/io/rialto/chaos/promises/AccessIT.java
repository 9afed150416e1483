package io.rialto.chaos.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.HashComparison;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.chaos.BuiltPrograms;
import io.rialto.chaos.cluster.Cleanup;
import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.AccessReply;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.LogInReply;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.SetPasswordRequest;
import io.rialto.proto.access.WhoAmIRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rights change at one log index, whatever is under way, and whoever leads. */
@Tag("full")
@Tag("suite-clients")
class AccessIT {

  private static final String PASSWORD = "nobody guesses this";
  private static final int COMMANDS = 20_000;
  private static final int LOG_INS = 12;
  private static final int MANY_LOG_INS = 60;

  /** Each takes a processor for a while, and nodes of tests compute slowly. */
  private static final Duration MANY_LOG_INS_MAX = Duration.ofMinutes(3);

  private ProcessCluster cluster;
  private Cleanup cleanup;

  @BeforeEach
  void startCluster() throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "access-");
    cluster =
        ProcessCluster.create(
            new ClusterPlan(folder, folder, 3, 0, 1, true), BuiltPrograms.find(), words -> {});
    cleanup = Cleanup.of(cluster, folder, false);
    cluster.startNodes();
  }

  @AfterEach
  void stopCluster() throws IOException {
    cleanup.close();
  }

  @Test
  void whoIsDisabledUnderLoadHasNothingDoneFromOneLogIndexOn() throws Exception {
    ClientOptions nobody = cluster.file().clientOptions();
    ClientOptions root = closed(nobody);
    disableUnderLoad(cluster, root, trader(root, "bob"));
    logInManyAtOnce(nobody);
    killTheLeaderUnderLogIns(cluster, nobody);
  }

  /** Few passwords wait at a time; whoever is sent away comes again. */
  private static void logInManyAtOnce(ClientOptions nobody) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(MANY_LOG_INS);
    try (AccessClient client = AccessClient.connect(nobody.withDeadline(MANY_LOG_INS_MAX))) {
      List<Future<LogInReply>> logIns =
          threads.invokeAll(
              Collections.nCopies(MANY_LOG_INS, () -> client.logIn("root", PASSWORD)));
      for (Future<LogInReply> logIn : logIns) {
        assertThat(logIn.get().getCode()).as(logIn.get().getMessage()).isEqualTo(ResultCode.OK);
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private static ClientOptions closed(ClientOptions nobody) {
    try (AccessClient client = AccessClient.connect(nobody)) {
      CloseRequest close = CloseRequest.newBuilder().setUser("root").setPassword(PASSWORD).build();
      assertThat(client.call(AccessGrpc.getCloseMethod(), close).getCode())
          .isEqualTo(ResultCode.OK);
      return nobody.withToken(client.logIn("root", PASSWORD).getToken());
    }
  }

  private static ClientOptions trader(ClientOptions root, String name) {
    try (AccessClient client = AccessClient.connect(root)) {
      put(client, name, true, false);
      MakeCodeRequest make = MakeCodeRequest.newBuilder().setUser(name).build();
      String code = client.call(AccessGrpc.getMakeCodeMethod(), make).getPasswordCode();
      SetPasswordRequest set =
          SetPasswordRequest.newBuilder()
              .setUser(name)
              .setCode(code)
              .setNewPassword(PASSWORD)
              .build();
      assertThat(client.call(AccessGrpc.getSetPasswordMethod(), set).getCode())
          .isEqualTo(ResultCode.OK);
      return root.withToken(client.logIn(name, PASSWORD).getToken());
    }
  }

  private static AccessReply put(
      AccessClient client, String name, boolean isNew, boolean isDisabled) {
    PutUserRequest put =
        PutUserRequest.newBuilder()
            .setUser(name)
            .setIsNew(isNew)
            .setRole(Role.TRADER)
            .setIsDisabled(isDisabled)
            .build();
    AccessReply reply = client.call(AccessGrpc.getPutUserMethod(), put);
    assertThat(reply.getCode()).isEqualTo(ResultCode.OK);
    return reply;
  }

  private static void disableUnderLoad(
      ProcessCluster cluster, ClientOptions root, ClientOptions bob)
      throws IOException, InterruptedException {
    Command add =
        Command.newBuilder().setKind(CommandKind.ADD).setUser("bob").setAmountCents(1).build();
    List<CompletableFuture<CommandResult>> sent = new ArrayList<>();
    long disabledAt;
    try (RialtoClient client = RialtoClient.connect(bob);
        AccessClient administrator = AccessClient.connect(root)) {
      for (int command = 0; command < COMMANDS / 2; command++) {
        sent.add(client.submit(add));
      }
      sent.get(0).join();
      CompletableFuture<AccessReply> disabling =
          CompletableFuture.supplyAsync(() -> put(administrator, "bob", false, true));
      for (int command = 0; command < COMMANDS / 2; command++) {
        sent.add(client.submit(add));
      }
      disabledAt = disabling.join().getLogIndex();
      sent.forEach(CompletableFuture::join);
    }
    List<CommandResult> done =
        sent.stream()
            .map(CompletableFuture::join)
            .filter(result -> result.kind() == CommandResult.Kind.DONE)
            .toList();
    assertThat(done).hasSizeBetween(1, COMMANDS - 1);
    assertThat(done).allMatch(result -> result.reply().getLogIndex() <= disabledAt);
    assertThat(sent)
        .extracting(result -> result.join().reply().getCode())
        .containsOnly(ResultCode.OK, ResultCode.NOT_LOGGED_IN);
    try (RialtoClient reader = RialtoClient.connect(root);
        NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      assertThat(reader.summary("bob", Consistency.STRICT).join().getSummary().getCashCents())
          .isEqualTo(done.size());
      HashComparison replicas = cluster.awaitHashes(statuses, disabledAt);
      assertThat(replicas.agrees()).isTrue();
    }
  }

  /** A log-in that was answered counts, whoever leads; one that was not is none. */
  private static void killTheLeaderUnderLogIns(ProcessCluster cluster, ClientOptions nobody)
      throws Exception {
    try (AccessClient client = AccessClient.connect(nobody.withDeadline(Duration.ofMinutes(1)));
        NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      String leader = statuses.awaitReadyLeader(Duration.ofMinutes(1)).orElseThrow();
      List<CompletableFuture<LogInReply>> logIns = new ArrayList<>();
      for (int number = 0; number < LOG_INS; number++) {
        logIns.add(CompletableFuture.supplyAsync(() -> client.logIn("root", PASSWORD)));
      }
      CompletableFuture.anyOf(logIns.toArray(CompletableFuture[]::new)).join();
      cluster.kill(leader);
      for (CompletableFuture<LogInReply> logIn : logIns) {
        LogInReply reply = logIn.join();
        if (reply.getCode() == ResultCode.OK) {
          try (AccessClient loggedIn = AccessClient.connect(nobody.withToken(reply.getToken()))) {
            assertThat(
                    loggedIn
                        .call(AccessGrpc.getWhoAmIMethod(), WhoAmIRequest.getDefaultInstance())
                        .getUser())
                .isEqualTo("root");
          }
        }
      }
    }
  }
}
