package io.rialto.node.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.ops.Limits;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnswersTest {
  private final Answers answers = new Answers(delivered -> {}, ExternalInput.NONE);

  private static List<Waiting> operations(String user, int count) {
    return Collections.nCopies(count, Operations.openSession(new Caller(user, 1), null));
  }

  @Test
  void aUserWhoFillsTheQueueKeepsNoOtherUserOut() {
    List<Waiting> flood = operations("tom", Limits.COMMANDS_UNANSWERED_MAX);
    assertThat(answers.owe(flood, false)).isTrue();

    assertThat(answers.owe(operations("tom", 1), false)).isFalse();
    assertThat(answers.owe(operations("alice", Limits.STREAM_UNANSWERED_SURE), false)).isTrue();
    assertThat(answers.owe(operations("alice", 1), false)).isFalse();

    Refusal refusal = Refusal.unavailable("lost");
    answers.sendBack(flood, refusal, refusal);
    assertThat(answers.owe(operations("bob", Limits.COMMANDS_UNANSWERED_MAX), true)).isTrue();
    assertThat(answers.owe(operations("tom", 1), false)).as("he is owed little now").isTrue();
  }
}
