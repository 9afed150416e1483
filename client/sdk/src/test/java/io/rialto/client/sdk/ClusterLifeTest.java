package io.rialto.client.sdk;

import static io.rialto.client.sdk.Commands.add;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.CommandResult.Kind;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A client that lives on while its cluster is made anew. */
@Tag("P2")
@Tag("P6")
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class ClusterLifeTest {

  /** Only tells an answer from none: the client's own deadline is a day away. */
  private static final Duration SOON = Duration.ofSeconds(60);

  private static final long FIRST_LIFE = 71;
  private static final long SECOND_LIFE = 34;
  private static final long FAR_SESSION = 5_000;

  private final ScriptedLog log = new ScriptedLog();
  private ScriptedNode node;
  private RialtoClient client;

  @BeforeEach
  void start() throws IOException {
    log.beginLife(FIRST_LIFE, 1);
    node = new ScriptedNode(log);
    client =
        RialtoClient.connect(
            ClientOptions.of(List.of(node.endpoint())).withDeadline(Duration.ofDays(1)));
  }

  @AfterEach
  void stop() {
    client.abort();
    node.close();
  }

  private void execute(String user, int count) {
    for (long amount = 1; amount <= count; amount++) {
      assertThat(client.execute(add(user, amount)).kind()).isEqualTo(Kind.DONE);
    }
  }

  @Test
  void anOldClientIsToldOfTheOtherLifeOnceAndGoesOnThere() {
    execute("alice", 50);
    log.beginLife(SECOND_LIFE, FAR_SESSION);

    CommandResult told = client.execute(add("alice", 100));
    assertThat(told.kind()).isEqualTo(Kind.RETRY);
    assertThat(told.reply().getMessage()).contains("recreated or restored", "it was not applied");
    assertThat(log.applied()).isEmpty();
    execute("alice", 3);
    assertThat(log.appliedFor("alice")).containsExactly(1L, 2L, 3L);
  }

  @Test
  void anOrderIdIsNotSentToAnotherLife() {
    execute("alice", 1);
    log.beginLife(SECOND_LIFE, FAR_SESSION);

    assertThat(client.execute(Commands.commitBuy("alice", 7)).reply().getMessage())
        .contains("recreated or restored");
    assertThat(log.applied()).isEmpty();
  }

  @Test
  void whatMayHaveBeenAppliedInTheOldLifeEndsAsUnknownWithTheReason() {
    execute("alice", 1);
    AtomicInteger attempts = new AtomicInteger();
    node.script =
        command -> {
          if (attempts.getAndIncrement() == 0) {
            log.beginLife(SECOND_LIFE, FAR_SESSION);
            return ScriptedNode.BREAK;
          }
          return ScriptedNode.APPLY;
        };
    CommandResult result = client.execute(add("alice", 2));
    assertThat(result.kind()).isEqualTo(Kind.UNKNOWN);
    assertThat(result.reply().getCode()).isEqualTo(ResultCode.UNKNOWN_SESSION);
    assertThat(result.reply().getMessage()).contains("recreated or restored");
    assertThat(client.resolve(result.session(), result.sequence()).join().kind())
        .isEqualTo(Kind.UNKNOWN);
    execute("alice", 2);
    assertThat(log.appliedFor("alice")).containsExactly(1L, 2L);
  }

  @Test
  void everythingThatIsOpenEndsWithTheOldLife() {
    execute("first", 1);
    AtomicInteger received = new AtomicInteger();
    node.script =
        command -> {
          if (received.incrementAndGet() == 20) {
            log.beginLife(SECOND_LIFE, FAR_SESSION);
            return ScriptedNode.BREAK;
          }
          return received.get() < 20 ? ScriptedNode.IGNORE : ScriptedNode.APPLY;
        };
    List<CompletableFuture<CommandResult>> futures = new ArrayList<>();
    for (long amount = 1; amount <= 20; amount++) {
      futures.add(client.submit(add("user" + amount % 4, amount)));
    }
    futures.forEach(future -> assertThat(future).succeedsWithin(SOON));
    assertThat(futures)
        .extracting(CompletableFuture::join)
        .allSatisfy(
            result -> {
              assertThat(result.kind()).isEqualTo(Kind.UNKNOWN);
              assertThat(result.reply().getMessage()).contains("recreated or restored");
            });
    assertThat(log.applied()).isEmpty();
    execute("user1", 1);
  }

  @Test
  void whatANodeOfTheNewLifeHasRefusedIsKnownNotToHaveHappened() {
    execute("alice", 1);
    log.beginLife(SECOND_LIFE, FAR_SESSION);

    List<CompletableFuture<CommandResult>> futures = new ArrayList<>();
    for (long amount = 1; amount <= 200; amount++) {
      futures.add(client.submit(add("user" + amount, amount)));
    }

    assertThat(futures)
        .extracting(future -> future.join().kind())
        .contains(Kind.RETRY)
        .doesNotContain(Kind.UNKNOWN);
  }

  @Test
  void inTheSameLifeWhatWasSurelyNotAppliedGoesOnInANewSession() {
    execute("alice", 1);
    log.endSessions();
    List<CompletableFuture<CommandResult>> futures = new ArrayList<>();
    for (long amount = 2; amount <= 50; amount++) {
      futures.add(client.submit(add("alice", amount)));
    }
    futures.forEach(future -> assertThat(future.join().kind()).isEqualTo(Kind.DONE));
    assertThat(log.appliedFor("alice")).isEqualTo(LongStream.rangeClosed(1, 50).boxed().toList());
  }

  @Test
  void aClusterWhoseLifeIsNamedLaterIsTheSameOne() {
    log.nameLife(0);
    execute("alice", 1);
    log.nameLife(FIRST_LIFE);
    log.endSessions();
    assertThat(client.execute(add("alice", 2)).kind()).isEqualTo(Kind.DONE);
    assertThat(client.summary("alice", Consistency.SESSION).join().getLogIndex())
        .isEqualTo(log.index());
    assertThat(node.strictReads).hasValue(0);
  }

  @Test
  void aSessionReadForgetsWhatWasSeenInAnotherLife() {
    execute("alice", 30);
    log.beginLife(SECOND_LIFE, FAR_SESSION);
    log.openSession();
    CompletableFuture<SummaryReply> read = client.summary("alice", Consistency.SESSION);
    assertThat(read).succeedsWithin(SOON);
    assertThat(read.join().getCode()).isEqualTo(ResultCode.OK);
    assertThat(read.join().getClusterLife()).isEqualTo(SECOND_LIFE);
  }

  @Test
  void aSessionReadOfAllForgetsWhatWasSeenInAnotherLife() throws IOException {
    execute("alice", 30);
    log.beginLife(SECOND_LIFE, FAR_SESSION);
    log.openSession();
    assertThat(client.summaries(Consistency.SESSION, account -> {})).isEqualTo(log.index());
  }

  @Test
  void whatWasSeenInTheOtherLifeBeforeItWasNoticedIsReadToo() {
    execute("alice", 30);
    log.beginLife(SECOND_LIFE, FAR_SESSION);
    long seen = client.request("id-1", add("bob", 1)).join().reply().getLogIndex();
    assertThat(client.summary("bob", Consistency.SESSION).join().getLogIndex()).isEqualTo(seen);
    assertThat(node.strictReads).as("a follower may lag behind what was seen").hasValue(1);

    client.summary("bob", Consistency.SESSION).join();
    assertThat(node.strictReads).hasValue(1);
    assertThat(node.sessionReads).last().isEqualTo(seen);
  }

  @Test
  void aClientOfAClusterWithoutANameForItsLifeReadsInTheNextOneToo() {
    log.nameLife(0);
    execute("alice", 30);
    log.beginLife(SECOND_LIFE, FAR_SESSION);
    execute("alice", 1);
    CompletableFuture<SummaryReply> read = client.summary("alice", Consistency.SESSION);
    assertThat(read).succeedsWithin(SOON);
    assertThat(read.join().getLogIndex()).isEqualTo(log.index());
  }

  @Test
  void whoeverHasOnlySentRequestsReadsInTheOtherLifeToo() {
    log.nameLife(0);
    for (int i = 0; i < 5; i++) {
      client.request("id-" + i, add("alice", 1)).join();
    }
    log.beginLife(SECOND_LIFE, FAR_SESSION);
    log.openSession();
    assertThat(client.summary("alice", Consistency.SESSION)).succeedsWithin(SOON);
  }
}
