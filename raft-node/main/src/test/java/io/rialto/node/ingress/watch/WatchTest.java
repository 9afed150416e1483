package io.rialto.node.ingress.watch;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.TestNode.buy;
import static io.rialto.node.ingress.TestNode.quote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.rialto.node.application.WatchLimits;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.node.trading.TradingLimits;
import io.rialto.proto.trading.LatestQuote;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class WatchTest {
  private static final WatchRequest EVERYBODY = WatchRequest.getDefaultInstance();

  private final CancellableContext watching = Context.current().withCancellation();
  private TestNode node;

  @BeforeEach
  void start() {
    node = new TestNode();
  }

  @AfterEach
  void stop() {
    watching.cancel(null);
    node.close();
    assertThat(node.halts).isEmpty();
  }

  private Iterator<WatchReply> watch(WatchRequest request) throws Exception {
    return watching.call(() -> node.calls().watch(request));
  }

  private static WatchRequest of(String... users) {
    return WatchRequest.newBuilder().addAllUsers(List.of(users)).build();
  }

  private static WatchRequest behind(WatchReply last) {
    return EVERYBODY.toBuilder()
        .setAfterLogIndex(last.getLogIndex())
        .setClusterLife(last.getClusterLife())
        .build();
  }

  /** The next reply that tells of something, or of the beginning. */
  private static WatchReply news(Iterator<WatchReply> replies) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    WatchReply reply = replies.next();
    while (reply.getAccountsCount() + reply.getQuotesCount() == 0 && !reply.getBeginsAnew()) {
      assertThat(System.nanoTime()).as("nothing new came").isLessThan(deadline);
      reply = replies.next();
    }
    return reply;
  }

  private static List<String> users(WatchReply reply) {
    return reply.getAccountsList().stream().map(Summary::getUser).toList();
  }

  @Test
  void firstComesEverythingThenEachChangeOnce() throws Exception {
    node.execute(add("alice", 100_00));
    node.execute(add("bob", 50_00));
    Iterator<WatchReply> replies = watch(EVERYBODY);

    WatchReply first = news(replies);
    node.execute(add("alice", 1_00));
    WatchReply second = news(replies);
    node.execute(buy("bob", "ABC", 20_00));
    WatchReply third = news(replies);

    assertThat(first.getBeginsAnew()).isTrue();
    assertThat(users(first)).containsExactly("alice", "bob");
    assertThat(second.getBeginsAnew()).isFalse();
    assertThat(users(second)).containsExactly("alice");
    assertThat(second.getAccounts(0).getCashCents()).isEqualTo(101_00);
    assertThat(users(third)).containsExactly("bob");
    assertThat(third.getAccounts(0).getPendingBuysCount()).isEqualTo(1);
    assertThat(third.getQuotesList()).extracting(LatestQuote::getSymbol).containsExactly("ABC");
    assertThat(List.of(first, second, third)).extracting(WatchReply::getLogIndex).isSorted();
  }

  @Test
  void aWatchEndsWhenTheNodeFindsItselfAmongStrangers() throws Exception {
    Iterator<WatchReply> replies = watch(EVERYBODY);
    news(replies);

    node.machine.whyForeign = "another cluster";

    assertThatThrownBy(() -> news(replies))
        .hasMessageContainingAll("UNAVAILABLE", "another cluster");
  }

  @Test
  void whoComesAgainIsToldOnlyWhatChangedMeanwhile() throws Exception {
    node.execute(add("alice", 100_00));
    node.execute(add("bob", 50_00));
    WatchReply first = news(watch(EVERYBODY));
    node.execute(add("bob", 1_00));

    Iterator<WatchReply> again = watch(behind(first));
    WatchReply missed = news(again);
    WatchReply nothing = watch(behind(missed)).next();

    assertThat(missed.getBeginsAnew()).isFalse();
    assertThat(users(missed)).containsExactly("bob");
    assertThat(nothing.getBeginsAnew()).isFalse();
    assertThat(nothing.getAccountsCount()).as("but the first reply comes at once").isZero();
  }

  @Test
  void onlyThoseAreShownWhoAreAskedFor() throws Exception {
    node.execute(add("alice", 100_00));
    node.execute(add("bob", 50_00));
    Iterator<WatchReply> replies = watch(of("bob", "carol"));

    assertThat(users(news(replies))).containsExactly("bob");
    node.execute(add("alice", 1_00));
    node.execute(add("carol", 1_00));
    assertThat(users(news(replies))).containsExactly("carol");
  }

  @Test
  void nothingNewIsToldToo() throws Exception {
    Iterator<WatchReply> replies = watch(of("alice"));
    long first = replies.next().getLogIndex();
    long time = 0;
    for (int i = 0; i < 2; i++) {
      WatchReply sign = replies.next();
      assertThat(sign.getLogIndex()).isGreaterThan(first);
      assertThat(sign.getLogTimeMillis()).isGreaterThan(time);
      time = sign.getLogTimeMillis();
    }
  }

  @Test
  void whatWasSeenInAnotherLifeIsReplacedByEverything() throws Exception {
    node.execute(add("alice", 100_00));
    WatchReply first = news(watch(EVERYBODY));

    WatchRequest otherLife =
        behind(first).toBuilder().setClusterLife(first.getClusterLife() + 1).build();
    WatchRequest notYetWritten = behind(first.toBuilder().setLogIndex(1_000_000).build());

    for (WatchRequest request : List.of(otherLife, notYetWritten)) {
      Iterator<WatchReply> replies = watch(request);
      WatchReply anew = news(replies);
      assertThat(anew.getBeginsAnew()).isTrue();
      assertThat(users(anew)).containsExactly("alice");
      assertThat(replies.next().getBeginsAnew()).as("once").isFalse();
    }
  }

  /** Two accounts take one reply, some thousands several. */
  @Tag("full")
  @Test
  void muchComesInPartsOfOneLogIndex() throws Exception {
    int users = 5 * WatchLimits.WATCH_AT_ONCE_MAX;
    TestStream stream = node.openStream();
    for (int i = 1; i <= users; i++) {
      stream.send(i, 0, add("a-user-whose-name-takes-some-room-in-a-reply-" + i, 1_00));
    }
    for (int i = 1; i <= users; i++) {
      stream.reply(i);
    }
    List<String> told = new ArrayList<>();
    List<WatchReply> parts = new ArrayList<>();
    Iterator<WatchReply> replies = watch(EVERYBODY);
    do {
      parts.add(replies.next());
      told.addAll(users(parts.get(parts.size() - 1)));
    } while (parts.get(parts.size() - 1).getGoesOn());

    assertThat(parts).hasSizeGreaterThan(1);
    assertThat(parts).extracting(WatchReply::getLogIndex).containsOnly(parts.get(0).getLogIndex());
    assertThat(parts).filteredOn(WatchReply::getBeginsAnew).containsExactly(parts.get(0));
    assertThat(told).hasSize(users).doesNotHaveDuplicates();
  }

  /** The reader's window is smaller than a reply, so whatever piles up does so in the node. */
  @Test
  void theNodeKeepsNoBacklogForAReaderThatHasStopped() throws Exception {
    node.execute(add("alice", 1));
    ManagedChannel narrow =
        NettyChannelBuilder.forTarget(node.endpoint).usePlaintext().flowControlWindow(16).build();
    try {
      Iterator<WatchReply> stopped = TradingGrpc.newBlockingStub(narrow).watch(of("alice"));
      news(stopped);
      Iterator<WatchReply> prompt = watch(of("alice"));
      news(prompt);
      int changes = 10;
      for (int i = 0; i < changes; i++) {
        node.execute(add("alice", 1));
        news(prompt);
      }

      int outdated = 0;
      while (news(stopped).getAccounts(0).getCashCents() <= changes) {
        outdated++;
      }
      assertThat(outdated).as("one that it had asked for, one unsent").isLessThanOrEqualTo(2);
    } finally {
      narrow.shutdownNow();
    }
  }

  @Test
  void quotesThatNobodyBoughtAtAreTold() throws Exception {
    node.execute(add("alice", 100_00));
    node.execute(quote("alice", "XYZ"));
    assertThat(news(watch(of("alice"))).getQuotes(0).getSymbol()).isEqualTo("XYZ");
  }

  @Test
  void whatCannotBeWatchedIsRefusedInWords() {
    assertThatThrownBy(() -> watch(of("no such user")).next())
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessageContaining("INVALID_ARGUMENT");
    String[] many =
        Collections.nCopies(TradingLimits.WATCH_USERS_MAX + 1, "alice").toArray(String[]::new);
    assertThatThrownBy(() -> watch(of(many)).next())
        .hasMessageContaining("101 users, more than 100 at once");
  }
}
