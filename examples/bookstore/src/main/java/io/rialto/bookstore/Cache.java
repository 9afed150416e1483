package io.rialto.bookstore;

import com.google.protobuf.Message;
import io.rialto.machine.Messages;
import io.rialto.machine.OutsideRules;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.WatchReply;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Answers to queries, until a book in them changes. It holds none unless the nodes are watched. Any
 * thread.
 */
@OutsideRules
final class Cache {
  private static final int ANSWERS_MAX = 10_000;

  private final Map<Message, QueryReply> answers = new HashMap<>();
  private boolean isWatching;

  /** What was read before this log index may be out of date, and is not taken in. */
  private long changedAt;

  synchronized Optional<QueryReply> get(Message query) {
    return Optional.ofNullable(answers.get(query));
  }

  synchronized void put(Message query, QueryReply answer) {
    if (isWatching
        && answer.getCode() == ResultCode.OK
        && answer.getLogIndex() >= changedAt
        && answers.size() < ANSWERS_MAX) {
      answers.put(query, answer);
    }
  }

  synchronized void changed(Book book, long logIndex) {
    changedAt = Math.max(changedAt, logIndex);
    answers.remove(LookupRequest.newBuilder().setItem(book.getItem()).build());
    answers
        .keySet()
        .removeIf(
            query ->
                query instanceof SearchRequest search
                    && search.getTopic().equalsIgnoreCase(book.getTopic()));
  }

  synchronized void told(WatchReply reply) {
    if (reply.getBeginsAnew()) {
      answers.clear();
      changedAt = reply.getLogIndex();
    }
    isWatching = true;
    reply.getRowsList().stream()
        .filter(row -> row.getKey().startsWith(Bookstore.BOOKS))
        .forEach(
            row -> changed(Messages.parse(Book.parser(), row.getValue()), reply.getLogIndex()));
  }

  synchronized void watchEnded() {
    isWatching = false;
    answers.clear();
  }
}
