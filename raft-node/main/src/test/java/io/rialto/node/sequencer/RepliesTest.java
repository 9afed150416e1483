package io.rialto.node.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.Detail;
import io.rialto.node.machine.trading.Figures;
import io.rialto.node.trading.TradingReplies;
import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.shape.QuoteFailures;
import io.rialto.proto.trading.Leader;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RepliesTest {

  @ParameterizedTest
  @EnumSource(Outcome.class)
  void everyOutcomeHasACodeOfTheSameName(Outcome outcome) {
    assertThat(Replies.code(outcome).name()).isEqualTo(outcome.name());
    assertThat(Replies.code(outcome).getNumber()).isEqualTo(outcome.number());
  }

  @ParameterizedTest
  @EnumSource(value = Detail.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void everyDetailHasOneOfTheSameNameThatTheProxyMeansAlike(Detail detail) {
    QuoteFailure told = QuoteFailure.newBuilder().setReasonValue(detail.number()).build();
    assertThat(told.getReason().name()).isEqualTo(detail.name());
    assertThat(QuoteFailures.isFinal(told)).isEqualTo(detail.explainsMissingQuote());
  }

  @ParameterizedTest
  @EnumSource(CommandKind.class)
  void everyCommandHasAKindOfTheSameName(CommandKind kind) {
    assertThat(io.rialto.proto.trading.CommandKind.forNumber(kind.number()).name())
        .isEqualTo(kind.name());
  }

  @ParameterizedTest
  @EnumSource(Outcome.class)
  void onlyWhatIsSentBackSaysWhenToComeAgain(Outcome outcome) {
    boolean sentBack = outcome.number() / 1000 == 8;
    assertThat(TradingReplies.reply(result(outcome)).getRetryAfterMillis() > 0).isEqualTo(sentBack);
  }

  private static Result result(Outcome outcome) {
    Reply reply =
        new Reply(
            outcome,
            "why",
            7,
            2,
            1_000,
            42,
            new Figures("ABC", 1, 2, 3, 4, 5, "key", 6, 7).orNone(),
            8);
    return new Result(reply, true, null);
  }

  @Test
  void aReplyCarriesAllFigures() {
    io.rialto.proto.trading.Reply reply = TradingReplies.reply(result(Outcome.OK));
    assertThat(reply.getCode()).isEqualTo(ResultCode.OK);
    assertThat(reply.getMessage()).isEqualTo("why");
    assertThat(reply.getLogIndex()).isEqualTo(7);
    assertThat(reply.getTerm()).isEqualTo(2);
    assertThat(reply.getLogTimeMillis()).isEqualTo(1_000);
    assertThat(reply.getNumber()).isEqualTo(42);
    assertThat(reply.getDuplicate()).isTrue();
    assertThat(reply.getSymbol()).isEqualTo("ABC");
    assertThat(reply.getPriceCents()).isEqualTo(1);
    assertThat(reply.getShares()).isEqualTo(2);
    assertThat(reply.getAmountCents()).isEqualTo(3);
    assertThat(reply.getExpiresAtMillis()).isEqualTo(4);
    assertThat(reply.getQuoteTimeMillis()).isEqualTo(5);
    assertThat(reply.getCryptokey()).isEqualTo("key");
    assertThat(reply.getNeeded()).isEqualTo(6);
    assertThat(reply.getAvailable()).isEqualTo(7);
    assertThat(Replies.openSessionReply(result(Outcome.OK)).getSession()).isEqualTo(8);
  }

  @Test
  void aRefusalHasTheSamePartsInEachKindOfReply() {
    Leader leader = Leader.newBuilder().setNodeId("n2").setEndpoint("h:1").setTerm(3).build();
    Refusal refusal = Refusal.notLeader(leader);
    io.rialto.proto.trading.Reply reply = Replies.reply(refusal);
    assertThat(reply.getCode()).isEqualTo(ResultCode.NOT_LEADER);
    assertThat(reply.getMessage()).isEqualTo("the leader is n2 at h:1");
    assertThat(reply.getRetryAfterMillis()).isPositive();
    assertThat(reply.getLeader()).isEqualTo(leader);
    assertThat(Replies.openSessionReply(refusal).getLeader()).isEqualTo(leader);
    assertThat(Replies.endSessionReply(refusal).getCode()).isEqualTo(ResultCode.NOT_LEADER);
    assertThat(Replies.refusedRead(SummaryReply.getDefaultInstance(), refusal, 0).getMessage())
        .isEqualTo(reply.getMessage());
  }
}
