package io.rialto.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.BuiltPrograms;
import io.rialto.chaos.audit.Discrepancy;
import io.rialto.chaos.history.Answer;
import io.rialto.chaos.history.Call;
import io.rialto.chaos.history.HistoryRecord;
import io.rialto.chaos.history.HistoryWriter;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories of one query to the example of locks, whose timer has changed rows in entry 5. */
class WakeUpCheckTest {
  private static final long TIMER_INDEX = 5;

  @TempDir private Path folder;

  @Test
  void aMissedWakeUpFailsTheCheckAndNamesTheCall() throws IOException {
    CheckOutcome outcome = check(100, QueryReply.newBuilder().setLogIndex(9).setMissedWakeUp(true));

    assertThat(outcome.judgement()).isEqualTo(Judgement.FAIL);
    assertThat(outcome.violations())
        .singleElement()
        .extracting(Discrepancy::text)
        .asString()
        .startsWith(
            "Queue {} missed a wake-up. It waited at log index 3 and had its final answer at 9");
  }

  @Test
  void anAnswerBetweenTwoStepsOfATimerIsNoMiss() throws IOException {
    QueryReply.Builder reply =
        QueryReply.newBuilder().setLogIndex(TIMER_INDEX).setMissedWakeUp(true);

    assertThat(check(100, reply).violations()).isEmpty();
  }

  @Test
  void aWakeUpIsCounted() throws IOException {
    CheckOutcome outcome = check(100, QueryReply.newBuilder().setLogIndex(9).setWoken(true));

    assertThat(outcome.violations()).isEmpty();
    assertThat(outcome.coverage().methods())
        .extracting(Coverage.Method::waits)
        .contains(new Coverage.Waits(1, 1, 1));
  }

  @Test
  void onlyAServiceThatImplementsAwaitsNeedsAWait() throws IOException {
    assertThat(check(0, QueryReply.newBuilder().setLogIndex(9)).coverage().gaps())
        .anyMatch(gap -> gap.text().startsWith("no query waited"));
    assertThat(BuiltPrograms.find().machine("bookstore").canWait()).isFalse();
  }

  private CheckOutcome check(long waitMillis, QueryReply.Builder reply) throws IOException {
    Files.writeString(
        folder.resolve("audit.xml"),
        "<log><callback><logIndex>"
            + TIMER_INDEX
            + "</logIndex><timestamp>1</timestamp><method>timePassed</method></callback></log>");
    MachineCall call = MachineCall.newBuilder().setType("locks.QueueRequest").build();
    Path file = folder.resolve("history.jsonl");
    try (HistoryWriter history = HistoryWriter.create(file)) {
      history.write(
          new HistoryRecord.Invoked(
              1, 1, "c", "p", new Call.Query(call, Consistency.STALE, waitMillis)));
      history.write(
          new HistoryRecord.Returned(
              3, 1, 2, new Answer.OfQuery(reply.setAwaitedAtLogIndex(3).build())));
      history.write(new HistoryRecord.AuditTaken(4, "n1", "audit.xml", 9));
    }
    return HistoryCheck.check(file, Optional.of(BuiltPrograms.find().machine("locks")));
  }
}
