package io.rialto.client.sdk;

import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;

/** A query, asked anew for each attempt as a {@link SummaryRead} is. */
final class QueryRead {
  private final TypedQuery query;
  private final Consistency consistency;
  private final SeenLog seenLog;
  private SeenLog.Question question;

  QueryRead(TypedQuery query, Consistency consistency, SeenLog seenLog) {
    this.query = query;
    this.consistency = consistency;
    this.seenLog = seenLog;
  }

  QueryRequest request() {
    question = seenLog.question(consistency);
    return QueryRequest.newBuilder()
        .setCall(query.call())
        .setSchemaFingerprint(query.schemaFingerprint())
        .setConsistency(question.consistency())
        .setMinLogIndex(question.minLogIndex())
        .build();
  }

  /** To be called with each reply, before the caller learns of it. */
  RetryingCall.RefusalNote answered(QueryReply reply) {
    seenLog.answered(question, reply.getClusterLife(), reply.getLogIndex());
    return new RetryingCall.RefusalNote(
        reply.getCodeValue(),
        reply.getMessage(),
        reply.getRetryAfterMillis(),
        reply.getLeader().getEndpoint(),
        reply.getReason());
  }
}
