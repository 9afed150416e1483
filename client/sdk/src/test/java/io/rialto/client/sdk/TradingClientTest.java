package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.client.scripted.ScriptedCalls;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.calls.TransferReply;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class TradingClientTest {
  private static final MakeTransferRequest DEPOSIT =
      MakeTransferRequest.newBuilder()
          .setClientId("p-1")
          .setType("deposit")
          .setAmountCents(5)
          .build();

  private final ScriptedCalls node = new ScriptedCalls();
  private final VirtualClients clients = new VirtualClients(node);

  private RialtoClient connect(Duration deadline) {
    return clients.connect(ClientOptions.of(List.of(node.endpoint())).withDeadline(deadline));
  }

  private static EventPage.Builder page(String cursor, String... events) {
    EventPage.Builder page = EventPage.newBuilder().setCursor(cursor);
    Stream.of(events).forEach(event -> page.addEventsBuilder().setCursor(event));
    return page;
  }

  @Test
  void anUnknownTransferIsSettledByTheSameCallLongAfterARequestIdWouldHaveExpired() {
    try (RialtoClient client = connect(Duration.ofDays(1))) {
      CallResult<Transfer> lost = client.trading().transfer("ann", DEPOSIT).join();
      assertThat(lost.kind()).isEqualTo(CommandResult.Kind.UNKNOWN);
      assertThat(lost.reply().getMessage()).doesNotContain("twice");
      assertThatThrownBy(lost::orElseThrow).hasMessageContaining("UNKNOWN_OUTCOME");
      long lastSentMillis = node.requests.get(node.requests.size() - 1).getSentMillis();
      assertThat(Duration.ofMillis(lastSentMillis - node.requests.get(0).getSentMillis()))
          .as("retries end within the shortest retention")
          .isBetween(Duration.ofMinutes(1), Duration.ofMinutes(9));

      clients.suspend(Duration.ofHours(1));
      Transfer made = Transfer.newBuilder().setId("t-1").build();
      node.replies.add(
          Reply.newBuilder()
              .setBody(TransferReply.newBuilder().setTransfer(made).build().toByteString())
              .build());

      assertThat(client.trading().transfer("ann", DEPOSIT).join().orElseThrow()).isEqualTo(made);
      assertThat(node.requests).extracting(ExecuteRequest::getRequestId).containsOnly("");
    }
  }

  @Test
  void aRankingStaysWithOneNodeWhileOtherReadsGoToReplicas() {
    node.answer(RankingPage.newBuilder().setNext("a"));
    node.answer(RankingPage.newBuilder());
    ClientOptions options = ClientOptions.of(List.of(node.endpoint()));
    Wires wires = clients.wires(options);
    String replica = "absent.invalid:1";
    wires.ring().replicaIs(replica, true);

    try (RialtoClient client = new RialtoClient(options, wires)) {
      assertThat(client.trading().ranking().join().isDone()).isTrue();
      assertThat(wires.ring().forRead())
          .as("a replica that was tried and failed is dropped")
          .isEqualTo(replica);
    }
  }

  @Test
  void aFollowerAdvancesOverEmptyPagesAndRetriesAndStopsAtAGap() throws IOException {
    node.answer(page("c", "a", "b"));
    node.answer(page("d"));
    node.answers.add(QueryReply.newBuilder().setCode(ResultCode.NOT_LEADER).build());
    node.answer(page("e", "e"));
    node.reject("EVENTS_LOST", page("x"));
    List<Event> seen = new ArrayList<>();

    try (RialtoClient client = connect(Duration.ofSeconds(2))) {
      assertThatThrownBy(() -> client.trading().followEvents("ann", "0", seen::add))
          .isInstanceOfSatisfying(
              EventGapException.class,
              gap ->
                  assertThat(List.of(gap.reason(), gap.cursor()))
                      .containsExactly("EVENTS_LOST", "x"));
    }

    assertThat(seen).extracting(Event::getCursor).containsExactly("a", "b", "e");
    List<ListEventsRequest> asked = new ArrayList<>();
    for (QueryRequest query : node.queries) {
      asked.add(ListEventsRequest.parseFrom(query.getCall().getBody()));
    }
    assertThat(asked)
        .extracting(ListEventsRequest::getAfter)
        .containsExactly("0", "c", "d", "d", "e");
    assertThat(asked).extracting(ListEventsRequest::getWaitMillis).containsOnly(1_000);
  }

  @Test
  void aFollowerTellsARefusalFromAnOutageAndFromAnInterrupt() {
    node.answers.add(QueryReply.newBuilder().setCode(ResultCode.PERMISSION_DENIED).build());
    try (RialtoClient client = connect(Duration.ofSeconds(2))) {
      ThrowingCallable follow = () -> client.trading().followEvents("", "", event -> {});

      assertThatThrownBy(follow).isInstanceOf(RejectedException.class);
      assertThatThrownBy(follow).isExactlyInstanceOf(IOException.class);
      Thread.currentThread().interrupt();
      assertThatThrownBy(follow).isInstanceOf(InterruptedIOException.class);
      assertThat(Thread.interrupted()).isTrue();
    }
  }
}
