package io.rialto.node.plugged;

import static io.rialto.node.plugged.Edition.pin;
import static io.rialto.proto.trading.ResultCode.INVALID_ARGUMENT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A command that one jar has applied is repeated when another finds it invalid. */
class RetryAfterJarChangeTest {

  private volatile boolean isChanged;
  private final Semaphore foundInvalid = new Semaphore(0);
  private final Plugged changing =
      new Plugged(
          new Edition() {
            @Override
            public int since(Message command) {
              if (isChanged) {
                foundInvalid.release();
                throw new IllegalArgumentException("notes are gone");
              }
              return 1;
            }
          });

  @Test
  void aLargeRequestHasItsReplyAfterTheReturnToLevel1() {
    ExecuteRequest parcel = request("id", "parcel".repeat(1_000));
    Reply first;
    List<LogEntry> log;
    try (TestNode node = new TestNode(Plugged.of(Edition.jar(Mailbox.class, 0)), List.of())) {
      first = node.calls().execute(parcel);
      log = node.machine.log();
    }
    try (TestNode node = new TestNode(Plugged.of(Edition.jar(Edition.Fixed.class, 0)), log)) {
      node.upgrade().join();

      assertRepeats(first, node.calls().execute(parcel));
      assertThat(node.execute(parcel.getCommand()).getCode()).isEqualTo(INVALID_ARGUMENT);
    }
  }

  @Test
  void onlyTheSameRequestGetsTheReplyAndNoneIsLogged() {
    try (TestNode node = new TestNode(changing, List.of())) {
      Reply first = node.calls().execute(request("id", "a"));
      isChanged = true;

      assertRepeats(first, node.calls().execute(request("id", "a")));
      assertThat(List.of(request("id", "b"), request("other", "a"), request("", "a")))
          .map(request -> node.calls().execute(request).getCode())
          .containsOnly(INVALID_ARGUMENT);
      assertThat(node.machine.log()).flatMap(LogEntry::getOperationsList).hasSize(1);
    }
  }

  @Test
  void aSessionGetsItsReplyAndExecutesNothingInvalid() {
    try (TestNode node = new TestNode(changing, List.of())) {
      TestStream stream = node.openStream();
      stream.send(1, 0, pin("a"));
      Reply first = stream.reply(1);
      isChanged = true;

      stream.send(1, 0, pin("a"));
      stream.send(2, 1, pin("b"));
      stream.send(3, 1, pin("x".repeat(3_000)));

      assertRepeats(first, stream.reply(1, 2));
      assertThat(List.of(stream.reply(2), stream.reply(3)))
          .map(Reply::getCode)
          .containsOnly(INVALID_ARGUMENT);
      isChanged = false;
      assertThat(node.execute(pin("b")).getCode()).isEqualTo(ResultCode.OK);
    }
  }

  @Test
  void theSdkGoesOnBehindACommandThatIsInvalid() {
    try (TestNode node = new TestNode(Board.plugged(1), List.of());
        RialtoClient client = RialtoClient.connect(ClientOptions.of(List.of(node.endpoint)))) {
      assertThat(Stream.of(pin("a"), pin("timeless"), pin("b")).map(client::submit).toList())
          .map(result -> result.join().reply().getCode())
          .containsExactly(ResultCode.OK, INVALID_ARGUMENT, ResultCode.OK);
    }
  }

  @Test
  void aRetryWaitsForTheAttemptInFlight() throws Exception {
    try (TestNode node = new TestNode(changing, List.of())) {
      node.execute(pin("a"));
      node.machine.hold();
      Future<Reply> first = node.futures().execute(request("id", "b"));
      // A connection's calls are taken in order, so the first attempt is accepted by then.
      node.execute(TestNode.add("alice", 1));
      isChanged = true;
      Future<Reply> retry = node.futures().execute(request("id", "b"));
      assertThat(foundInvalid.tryAcquire(1, TimeUnit.MINUTES)).isTrue();

      node.machine.release();

      assertRepeats(first.get(), retry.get());
    }
  }

  @Test
  void aNodeThatMayLackTheReplyRejectsNothing() throws Exception {
    try (TestNode node = new TestNode(changing, List.of())) {
      TestStream stream = node.openStream();
      isChanged = true;
      ExecuteRequest late = request("id", "a").toBuilder().setSentMillis(1).build();
      assertThat(node.calls().execute(late).getCode()).isEqualTo(ResultCode.UNAVAILABLE);

      node.machine.hold();
      Future<Reply> ofDeposed = node.futures().execute(request("id", "a"));
      assertThat(foundInvalid.tryAcquire(2, 1, TimeUnit.MINUTES)).isTrue();
      node.machine.elect(null, false);
      node.machine.lose(true);
      stream.send(1, 0, pin("a"));

      assertThat(
              List.of(ofDeposed.get(), node.calls().execute(request("id", "a")), stream.reply(1)))
          .map(Reply::getCode)
          .containsOnly(ResultCode.NOT_LEADER);
    }
  }

  private static void assertRepeats(Reply first, Reply again) {
    assertThat(first.getCode()).isEqualTo(ResultCode.OK);
    assertThat(again).isEqualTo(first.toBuilder().setDuplicate(true).build());
  }

  private static ExecuteRequest request(String id, String note) {
    return ExecuteRequest.newBuilder().setRequestId(id).setCommand(pin(note)).build();
  }
}
