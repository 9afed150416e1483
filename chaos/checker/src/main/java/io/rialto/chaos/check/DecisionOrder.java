package io.rialto.chaos.check;

import io.rialto.chaos.audit.ClosingDecision;
import io.rialto.chaos.history.Answer;
import io.rialto.proto.trading.Reply;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Places reads among the decisions about one closing, which are in log order. */
record DecisionOrder(List<ClosingDecision> decisions, Map<Long, Operation> byNumber) {
  /** How many of them a query, or a decision's own reply, must show; empty if that is open. */
  OptionalInt countAt(Operation read) {
    if (!(read.answer instanceof Answer.OfQuery query)) {
      return IntStream.rangeClosed(1, decisions.size())
          .filter(count -> decisions.get(count - 1).number() == read.command().getNumber())
          .findFirst();
    }
    int count = 0;
    for (ClosingDecision decision : decisions) {
      int side = compare(decision, query.reply().getLogIndex(), query.reply().getLogTimeMillis());
      if (side == 0) {
        return OptionalInt.empty();
      }
      count += side < 0 ? 1 : 0;
    }
    return OptionalInt.of(count);
  }

  /**
   * Negative if the decision is in this entry or before it, and positive if it is later. 0 if it is
   * of the same millisecond, and no reply tells its log index.
   */
  int compare(ClosingDecision decision, long logIndex, long logTimeMillis) {
    Operation call = byNumber.get(decision.number());
    Reply reply = call == null ? null : call.settledReply();
    if (reply == null) {
      return Long.compare(decision.millis(), logTimeMillis);
    }
    return reply.getLogIndex() <= logIndex ? -1 : 1;
  }
}
