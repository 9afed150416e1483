package io.rialto.node.ingress.methods;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.methods.Calls.failure;
import static io.rialto.node.ingress.methods.Calls.trading;
import static io.rialto.node.ingress.methods.Calls.transfer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.policy.Callers;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.LogOutRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.FollowEventsRequest;
import io.rialto.proto.calls.TradingCallsGrpc;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FollowEventsTest {
  private final Map<String, String> endpoints = new ConcurrentHashMap<>();
  private final TestNode node = new TestNode("n1", endpoints);

  @BeforeEach
  void start() {
    node.awaitServing();
  }

  @AfterEach
  void stop() {
    node.close();
    assertThat(node.halts).isEmpty();
  }

  @Test
  void aStreamHasOldAndNewEventsAndResumesAtAnotherNode() {
    deposit(node.channel, "ada", "old");
    Iterator<EventPage> pages = follow(node.channel, "");
    assertThat(clientIds(pages.next())).containsExactly("old");

    deposit(node.channel, "bob", "another's");
    deposit(node.channel, "ada", "new");
    EventPage page = withEvents(pages);
    assertThat(clientIds(page)).containsExactly("new");

    deposit(node.channel, "ada", "missed");
    try (TestNode follower = new TestNode("n2", endpoints)) {
      follower.machine.elect("n1", false);
      Iterator<EventPage> resumed = follow(follower.channel, page.getCursor());
      assertThat(clientIds(resumed.next())).containsExactly("missed");

      follower.ingress.close();
      assertThat(endOf(resumed).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }
  }

  @Test
  void aReaderWithLittleRoomGetsEveryEventOnce() throws Exception {
    // A page of these is more than gRPC buffers, so the stream has to wait after each.
    List<String> ids = IntStream.range(0, 300).mapToObj(n -> n + "x".repeat(120)).toList();
    var ada = TradingCallsGrpc.newFutureStub(Calls.with(node.channel, "rialto-user", "ada"));
    for (Future<?> done :
        ids.stream()
            .map(
                id ->
                    ada.makeTransfer(
                        transfer("deposit", id, 5).toBuilder().setMemo("m".repeat(200)).build()))
            .toList()) {
      done.get();
    }
    ManagedChannel narrow =
        NettyChannelBuilder.forTarget(node.endpoint)
            .usePlaintext()
            .flowControlWindow(1_024)
            .build();
    try {
      Iterator<EventPage> pages = follow(narrow, "");
      List<String> seen = new ArrayList<>();
      while (seen.size() < ids.size()) {
        seen.addAll(clientIds(pages.next()));
      }
      assertThat(seen).containsExactlyInAnyOrderElementsOf(ids);
    } finally {
      narrow.shutdownNow();
    }
  }

  @Test
  void aBadCursorIsRefused() {
    assertThat(endOf(follow(node.channel, "yesterday")).getCode())
        .isEqualTo(Status.Code.INVALID_ARGUMENT);
  }

  @Test
  void aLoginThatHasEndedGetsNoFurtherEvent() {
    Callers callers = new Callers(node.channel);
    Channel ada = callers.user("ada", Role.TRADER);
    assertThat(endOf(follow(callers.user("bob", Role.TRADER), "")).getCode())
        .isEqualTo(Status.Code.PERMISSION_DENIED);
    Iterator<EventPage> pages = follow(ada, "");
    pages.next();

    AccessGrpc.newBlockingStub(ada).logOut(LogOutRequest.getDefaultInstance());
    deposit(callers.root, "ada", "secret");

    assertThat(failure(() -> withEvents(pages)).getStatus().getCode())
        .isEqualTo(Status.Code.UNAUTHENTICATED);
  }

  @Test
  void withoutAUserATraderGetsTheirOwnEventsAndAnAdministratorEveryones() {
    Callers callers = new Callers(node.channel);
    Channel ada = callers.user("ada", Role.TRADER);
    deposit(ada, "ada", "a");
    deposit(callers.user("bob", Role.TRADER), "bob", "b");
    FollowEventsRequest all = FollowEventsRequest.getDefaultInstance();

    assertThat(clientIds(trading(ada).followEvents(all).next())).containsExactly("a");
    assertThat(clientIds(trading(callers.root).followEvents(all).next())).containsExactly("a", "b");
  }

  @Test
  void aUsersStreamsAreLimitedAndACancelledOneLeavesItsSlot() {
    Channel ada = new Callers(node.channel).user("ada", Role.TRADER);
    List<Iterator<EventPage>> streams = new ArrayList<>();
    try (Context.CancellableContext all = Context.current().withCancellation()) {
      for (int i = 0; i < FeedStreams.EVENT_STREAMS_PER_USER_MAX; i++) {
        all.run(() -> streams.add(follow(ada, "")));
      }
      assertThat(streams).allMatch(Iterator::hasNext);

      Status refused = endOf(follow(ada, ""));
      assertThat(refused.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
      assertThat(refused.getDescription()).contains("too many streams");
    }

    await().atMost(PATIENCE).ignoreExceptions().until(() -> follow(ada, "").hasNext());
  }

  private static void deposit(Channel channel, String user, String clientId) {
    trading(channel, "rialto-user", user).makeTransfer(transfer("deposit", clientId, 5));
  }

  private static Iterator<EventPage> follow(Channel channel, String after) {
    return trading(channel, "rialto-user", "ada")
        .followEvents(FollowEventsRequest.newBuilder().setAfter(after).build());
  }

  private static EventPage withEvents(Iterator<EventPage> pages) {
    EventPage page = pages.next();
    return page.getEventsCount() > 0 ? page : withEvents(pages);
  }

  private static List<String> clientIds(EventPage page) {
    return page.getEventsList().stream().map(event -> event.getTransfer().getClientId()).toList();
  }

  private static Status endOf(Iterator<EventPage> pages) {
    return failure(() -> pages.forEachRemaining(page -> {})).getStatus();
  }
}
