package io.rialto.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.CallFailedException;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class HeldLockTest {
  private static final Duration LEASE = Duration.ofSeconds(10);
  private static final ScriptedNode.Action REJECT =
      ScriptedNode.answer(
          Reply.newBuilder()
              .setCode(ResultCode.RULE_FAILED)
              .setReason("NO_CLAIM")
              .setMessage("gone")
              .setLogIndex(2));

  private ScriptedNode node;
  private RialtoClient client;

  @BeforeEach
  void connect() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    node.script = command -> claim(true);
    node.queries = query -> CompletableFuture.completedFuture(QueryReply.getDefaultInstance());
    client = RialtoClient.connect(ClientOptions.of(List.of(node.endpoint())));
  }

  @AfterEach
  void close() {
    client.abort();
    node.close();
  }

  @Test
  void itRenewsUntilARenewalIsRejected() throws InterruptedException {
    try (HeldLock door = HeldLock.acquire(client, "ada", "door", LEASE)) {
      assertThat(door.token()).isEqualTo(7);
      await().atMost(Duration.ofMinutes(1)).until(() -> sent().contains("locks.RenewRequest"));
      assertThat(door.isHeld()).isTrue();

      node.script = command -> REJECT;

      assertThat(door.lost().join()).isEqualTo("gone");
      assertThat(door.isHeld()).isFalse();
    }
  }

  @Test
  void aLeaseThatNobodyConfirmsIsLost() throws InterruptedException {
    try (HeldLock door = HeldLock.acquire(client, "ada", "door", Duration.ofMillis(300))) {
      node.script = command -> ScriptedNode.IGNORE;

      assertThat(door.lost().join()).contains("no renewal was confirmed");
    }
  }

  @Test
  void anInterruptedHolderReleases() throws InterruptedException {
    HeldLock door = HeldLock.acquire(client, "ada", "door", Duration.ofHours(1));

    Thread.currentThread().interrupt();
    door.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(sent()).endsWith("locks.ReleaseRequest");
    assertThat(door.lost()).isNotDone();
  }

  @Test
  void anInterruptedContenderLeavesTheQueue() {
    Thread contender = Thread.currentThread();
    node.script = command -> claim(false);
    node.queries =
        query -> {
          contender.interrupt();
          return new CompletableFuture<>();
        };

    assertThatExceptionOfType(InterruptedException.class)
        .isThrownBy(() -> HeldLock.acquire(client, "ada", "door", LEASE));

    assertThat(sent()).endsWith("locks.ReleaseRequest");
  }

  @Test
  void aRejectionKeepsItsReason() {
    node.script = command -> REJECT;

    assertThatExceptionOfType(CallFailedException.class)
        .isThrownBy(() -> HeldLock.acquire(client, "ada", "door", LEASE))
        .matches(failure -> failure.reply().getReason().equals("NO_CLAIM"));
  }

  private static ScriptedNode.Action claim(boolean isHeld) {
    return ScriptedNode.answer(
        Reply.newBuilder()
            .setLogIndex(1)
            .setBody(Claim.newBuilder().setToken(7).setHeld(isHeld).build().toByteString()));
  }

  private List<String> sent() {
    return node.received().stream().map(sent -> sent.getCommand().getCall().getType()).toList();
  }
}
