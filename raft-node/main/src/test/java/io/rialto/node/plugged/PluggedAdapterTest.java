package io.rialto.node.plugged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.machine.Context;
import io.rialto.machine.RowWriter;
import io.rialto.node.application.WatchLimits;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.plugged.BoardProto.Notes;
import io.rialto.node.plugged.BoardProto.Prefix;
import io.rialto.node.plugged.BoardProto.Sponge;
import io.rialto.node.plugged.BoardProto.Weather;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.OpenSessionRequest;
import io.rialto.proto.trading.PriceHistoryRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummariesRequest;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchRequest;
import io.rialto.proto.trading.WatchedRow;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A machine that is plugged in, at a node's port. */
class PluggedAdapterTest {
  private static final Weather RAIN = Weather.newBuilder().setText("rain").build();

  @Test
  void itHasNoSymbolsToSwitch() {
    try (TestNode node = new TestNode(Board.plugged(1), List.of())) {
      assertThatThrownBy(node::switchToExchangeSymbols)
          .hasMessage("FAILED_PRECONDITION: a custom state machine has no stock symbols");
    }
  }

  @Test
  void tradingsReadsFindNoAccountAndNoPrice() {
    try (TestNode node = new TestNode(Board.plugged(1), List.of())) {
      SummaryReply one = node.calls().summary(SummaryRequest.newBuilder().setUser("ann").build());
      assertThat(one.getCode()).isEqualTo(ResultCode.UNKNOWN_USER);
      assertThat(one.getLogIndex()).isPositive();
      assertThat(node.calls().summaries(SummariesRequest.getDefaultInstance()))
          .toIterable()
          .singleElement()
          .returns(ResultCode.OK, SummaryReply::getCode)
          .returns(false, SummaryReply::hasSummary);
      assertThat(node.calls().priceHistory(PriceHistoryRequest.newBuilder().setSymbol("A").build()))
          .isExhausted();
    }
  }

  @Tag("P7")
  @Test
  void onlyCommandsOfTheContractGetIntoTheLog() throws IOException {
    MachineCall good = MachineCalls.of(Board.note("a"));
    try (TestNode node = new TestNode(Board.plugged(1), List.of())) {
      assertThat(
              List.of(
                  TestNode.add("alice", 1),
                  command(MachineCalls.of(Board.note("timeless"))),
                  command(good).toBuilder().setAmountCents(1).build(),
                  command(good).toBuilder().clearUser().build(),
                  command(MachineCalls.of(Prefix.getDefaultInstance())),
                  command(good.toBuilder().setType("no.Such").build()),
                  command(good.toBuilder().setBody(good.getBody().substring(0, 2)).build()),
                  command(good.toBuilder().setSignedAtMillis(1).build()),
                  command(
                      good.toBuilder()
                          .setBody(good.getBody().concat(ByteString.fromHex("7801")))
                          .build()),
                  command(MachineCalls.of(Board.note("x".repeat(2_048))))))
          .map(node::execute)
          .allSatisfy(
              reply -> {
                assertThat(reply.getCode()).isEqualTo(ResultCode.INVALID_ARGUMENT);
                assertThat(reply.getLogIndex()).isZero();
              });
      assertThat(ask(node, Board.note("a")).getMessage())
          .isEqualTo("board has no query board.Note");
      assertThat(Notes.parseFrom(node.execute(command(good)).getBody()).getTextsList())
          .containsExactly("a", "v1");
    }
  }

  @Test
  void tradingTakesNoCalls() {
    try (TestNode node = new TestNode()) {
      assertThat(send(node, MachineCalls.of(RAIN))).isEqualTo(ResultCode.INVALID_ARGUMENT);
      assertThat(ask(node, RAIN).getCode()).isEqualTo(ResultCode.INVALID_ARGUMENT);
    }
  }

  @Test
  void aFactNeedsItsSignatureAndCountsOnce() throws GeneralSecurityException {
    KeyPair forecaster = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    KeyPair stranger = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    MachineCall fact = MachineCalls.signed(RAIN, 5, forecaster.getPrivate());
    Weather sun = Weather.newBuilder().setText("sun").build();
    try (TestNode node = new TestNode(Board.plugged(1, forecaster.getPublic()), List.of())) {
      assertThat(
              List.of(
                  MachineCalls.of(RAIN),
                  MachineCalls.signed(RAIN, 5, stranger.getPrivate()),
                  fact.toBuilder().setSignedAtMillis(6).build(),
                  fact.toBuilder().setBody(sun.toByteString()).build(),
                  fact.toBuilder().setType("board.Note").build()))
          .map(call -> send(node, call))
          .containsOnly(ResultCode.INVALID_ARGUMENT);
      assertThat(send(node, fact)).isEqualTo(ResultCode.OK);
      assertThat(node.execute(command(fact)).getMessage()).contains("no newer");
      assertThat(send(node, MachineCalls.signed(sun, 6, forecaster.getPrivate())))
          .isEqualTo(ResultCode.OK);
    }
  }

  @Test
  void aCommandOfALaterVersionWaitsForTheUpgrade() throws IOException {
    List<LogEntry> log;
    try (TestNode earlier = new TestNode(Board.plugged(1), List.of())) {
      send(earlier, MachineCalls.of(Board.note("a")));
      log = earlier.machine.log();
    }
    MachineCall wipe = MachineCalls.of(Sponge.getDefaultInstance());
    try (TestNode node = new TestNode(Board.plugged(2), log)) {
      assertThat(versions(node)).containsExactly("v1");
      assertThat(node.execute(command(wipe)).getMessage()).contains("cluster upgrade");
      assertThat(send(node, wipe)).isEqualTo(ResultCode.OVERLOADED);

      assertThat(node.upgrade().join()).isPositive();

      assertThat(versions(node)).containsExactly("v1", "v2");
      assertThat(node.upgrade().join()).isZero();
      assertThat(send(node, wipe)).isEqualTo(ResultCode.OK);
    }
  }

  @Tag("full")
  @Test
  void aWatcherThatHasMissedTooManyKeysGetsAllRowsAgain() {
    Edition longKeys =
        new Edition() {
          @Override
          public Message execute(Message command, Context context, RowWriter rows) {
            for (int key = 0; key < WatchLimits.WATCH_KEYS_BYTES_MAX / 320; key++) {
              rows.put("k".repeat(240) + key, command);
            }
            return Notes.getDefaultInstance();
          }
        };
    try (TestNode node = new TestNode(new Plugged(longKeys), List.of())) {
      node.calls().openSession(OpenSessionRequest.getDefaultInstance());
      long before = node.machine.standing().applied().index();
      assertThat(send(node, MachineCalls.of(Board.note("a")))).isEqualTo(ResultCode.OK);

      WatchRequest missed = WatchRequest.newBuilder().setAfterLogIndex(before).build();
      assertThat(before).isPositive();
      assertThat(node.calls().watch(missed).next().getBeginsAnew()).isTrue();
    }
  }

  @Test
  void aWatcherHasAllRowsAndThenWhatHasChangedOrGone() {
    try (TestNode node = new TestNode(Board.plugged(2), List.of())) {
      send(node, MachineCalls.of(Board.note("a")));
      WatchReply all = node.calls().watch(WatchRequest.getDefaultInstance()).next();
      send(node, MachineCalls.of(Board.note("rude")));
      send(node, MachineCalls.of(Board.note("b")));
      WatchRequest behind = WatchRequest.newBuilder().setAfterLogIndex(all.getLogIndex()).build();

      assertThat(all.getRowsList()).extracting(WatchedRow::getKey).containsExactly("a", "v1", "v2");
      assertThat(node.calls().watch(behind).next().getRowsList())
          .extracting(WatchedRow::getValue)
          .containsExactly(Board.note("b").toByteString());
      send(node, MachineCalls.of(Sponge.getDefaultInstance()));
      assertThat(node.calls().watch(behind).next().getRowsList())
          .hasSize(4)
          .noneMatch(WatchedRow::hasValue);
      assertThatThrownBy(
              () -> node.calls().watch(WatchRequest.newBuilder().addUsers("a").build()).next())
          .hasMessageContaining("no user");
    }
  }

  private static List<String> versions(TestNode node) throws IOException {
    return Notes.parseFrom(ask(node, Prefix.newBuilder().setText("v").build()).getBody())
        .getTextsList();
  }

  private static QueryReply ask(TestNode node, Message query) {
    return node.calls().query(QueryRequest.newBuilder().setCall(MachineCalls.of(query)).build());
  }

  private static ResultCode send(TestNode node, MachineCall call) {
    return node.execute(command(call)).getCode();
  }

  private static Command command(MachineCall call) {
    return Command.newBuilder().setUser("alice").setCall(call).build();
  }
}
