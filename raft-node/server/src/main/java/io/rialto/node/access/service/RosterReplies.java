package io.rialto.node.access.service;

import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Student;
import io.rialto.node.sequencer.Replies;

/** Sets the code, message and reason of a reply about the class list, by the fields' names. */
final class RosterReplies {
  private RosterReplies() {}

  static <B extends Message.Builder> B of(B reply, Result result) {
    Reply applied = result.reply();
    return of(reply, new Answer(applied.outcome(), applied.message(), applied.body()));
  }

  static <B extends Message.Builder> B of(B reply, Answer answer) {
    if (answer.body() instanceof Student.Rejection reason) {
      reply.setField(reply.getDescriptorForType().findFieldByName("reason"), reason.name());
    }
    return Replies.marked(reply, answer.outcome(), answer.message());
  }

  @SuppressWarnings("unchecked") // The builder is of the kind's own class.
  static <R extends Message> R rejected(R kind, Answer answer) {
    return (R) of(kind.newBuilderForType(), answer).build();
  }
}
