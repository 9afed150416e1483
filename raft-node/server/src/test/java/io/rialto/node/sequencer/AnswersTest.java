package io.rialto.node.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.EntryCosts;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Moment;
import io.rialto.node.machine.chassis.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AnswersTest {
  private final Answers answers =
      new Answers(delivered -> {}, ExternalInput.NONE, new CallFigures(List::of), () -> {});

  private static List<Waiting> operations(String user, int count) {
    return Collections.nCopies(count, Operations.openSession(new Caller(user, 1), null));
  }

  @Test
  void noEntryFollowsWhileTheRepliesOfSeveralAreNotBuilt() {
    List<List<Runnable>> queued = new ArrayList<>();
    AtomicInteger wakes = new AtomicInteger();
    Answers slow =
        new Answers(
            queued::add, ExternalInput.NONE, new CallFigures(List::of), wakes::incrementAndGet);
    Result done = new Result(Answer.done().reply(new Moment(1, 1, 0, "n1"), 0), false, null);
    EntryResult applied =
        new EntryResult(
            1, 1, 0, null, List.of(done), EntryCosts.NONE, List.of(), 7, 8, 1, false, 0, null);
    for (int entry = 0; entry < SequencerLimits.ENTRIES_UNANSWERED_MAX; entry++) {
      assertThat(slow.isBehind()).isFalse();
      slow.settle(operations("tom", 1), applied, true);
    }
    assertThat(slow.isBehind()).isTrue();

    queued.get(0).get(0).run();

    assertThat(slow.isBehind()).isFalse();
    assertThat(wakes).hasValue(1);
  }

  @Test
  void aUserWhoFillsTheQueueKeepsNoOtherUserOut() {
    List<Waiting> flood = operations("tom", SequencerLimits.COMMANDS_UNANSWERED_MAX);
    assertThat(answers.owe(flood, false)).isTrue();

    assertThat(answers.owe(operations("tom", 1), false)).isFalse();
    assertThat(answers.owe(operations("alice", SequencerLimits.STREAM_UNANSWERED_SURE), false))
        .isTrue();
    assertThat(answers.owe(operations("alice", 1), false)).isFalse();

    Refusal refusal = Refusal.unavailable("lost");
    answers.sendBack(flood, refusal, refusal);
    assertThat(answers.owe(operations("bob", SequencerLimits.COMMANDS_UNANSWERED_MAX), true))
        .isTrue();
    assertThat(answers.owe(operations("tom", 1), false)).as("he is owed little now").isTrue();
  }
}
