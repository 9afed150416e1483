package io.rialto.node.ingress.methods;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.rpc.ErrorInfo;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.shape.FormatRefusal;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * What became of a call, as gRPC tells it. Whatever may be repeated is UNAVAILABLE, which is the
 * one status that the documented retry policy names, and no rejection is.
 *
 * @param metadata the response headers if the status is OK, and otherwise the trailers
 * @param body the method's reply if the status is OK
 */
record Outcome(Status status, Metadata metadata, ByteString body) {
  private static final String DOMAIN = "rialto";
  private static final Metadata.Key<String> PUSHBACK = RequestHeaders.key("grpc-retry-pushback-ms");
  private static final Metadata.Key<byte[]> DETAILS = binaryKey("grpc-status-details-bin");
  private static final Metadata.Key<byte[]> BODY = binaryKey("rialto-body-bin");

  /**
   * A pushback replaces the client's backoff, and gRPC makes five attempts at most. Shorter ones
   * would use these up before an election has ended.
   */
  private static final int PUSHBACK_MILLIS_MIN = 1_000;

  /** gRPC is told not to retry after a longer wait, which the caller should get to know of. */
  private static final int PUSHBACK_MILLIS_MAX = 5_000;

  // Clients refuse over 8 KB of trailers. Both of these are sent twice, and grow by their encoding.
  private static final int MESSAGE_BYTES_MAX = 768;
  private static final int REJECTION_BODY_BYTES_MAX = 1_024;

  private static Metadata.Key<byte[]> binaryKey(String name) {
    return Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER);
  }

  /** For a failure that has no result code. */
  static Outcome ofFailure(Status status) {
    return new Outcome(status, new Metadata(), ByteString.EMPTY);
  }

  static Outcome of(Refusal refusal, Translation call) {
    return of(Replies.reply(refusal), new Metadata(), call);
  }

  /** Adds to the metadata. */
  static Outcome of(Reply reply, Metadata metadata, Translation call) {
    Map<String, String> facts = facts(reply);
    facts.forEach((name, value) -> metadata.put(RequestHeaders.key("rialto-" + name), value));
    if (reply.getCode() == ResultCode.OK) {
      return new Outcome(Status.OK, metadata, reply.getBody());
    }
    Status status = status(reply, call);
    if (status.getCode() == Status.Code.UNAVAILABLE) {
      pushBack(reply.getRetryAfterMillis(), call.deadline(), metadata);
    }
    String reason = facts.remove("reason");
    com.google.rpc.Status.Builder details =
        com.google.rpc.Status.newBuilder()
            .setCode(status.getCode().value())
            .setMessage(status.getDescription())
            .addDetails(
                Any.pack(
                    ErrorInfo.newBuilder()
                        .setDomain(DOMAIN)
                        .setReason(reason)
                        .putAllMetadata(facts)
                        .build()));
    ByteString body = reply.getBody();
    if (!body.isEmpty() && body.size() <= REJECTION_BODY_BYTES_MAX) {
      details
          .addDetailsBuilder()
          .setTypeUrl("type.googleapis.com/" + call.method().getOutputType().getFullName())
          .setValue(body);
      metadata.put(BODY, body.toByteArray());
    }
    metadata.put(DETAILS, details.build().toByteArray());
    return new Outcome(status, metadata, ByteString.EMPTY);
  }

  /** What the envelope's reply has and the method's lacks. */
  private static Map<String, String> facts(Reply reply) {
    Map<String, String> facts = new LinkedHashMap<>();
    if (reply.getCode() != ResultCode.OK) {
      facts.put("code", reply.getCode().name());
      facts.put("reason", reply.getReason().isEmpty() ? reply.getCode().name() : reply.getReason());
    }
    putUnlessZero(facts, "log-index", reply.getLogIndex());
    putUnlessZero(facts, "retry-after-millis", reply.getRetryAfterMillis());
    putUnlessZero(facts, "cluster-time-millis", reply.getClusterTimeMillis());
    if (reply.getNeeded() != 0) {
      facts.put("needed", Long.toString(reply.getNeeded()));
      facts.put("available", Long.toString(reply.getAvailable()));
    }
    if (reply.getDuplicate()) {
      facts.put("duplicate", "true");
    }
    if (!reply.getWarning().isEmpty()) {
      facts.put("warning", reply.getWarning());
    }
    return facts;
  }

  private static void putUnlessZero(Map<String, String> facts, String name, long value) {
    if (value != 0) {
      facts.put(name, Long.toString(value));
    }
  }

  private static Status status(Reply reply, Translation call) {
    Status.Code code = code(reply);
    String name = reply.getCode() + ": ";
    String message = shortened(reply.getMessage());
    String description = message.startsWith(name) ? message : name + message;
    // The caller has not seen what became of the attempts that gRPC has repeated.
    boolean isUnsettled =
        call.isCommand() && call.headers().isRetry() && code != Status.Code.FAILED_PRECONDITION;
    return code.toStatus()
        .withDescription(
            isUnsettled
                ? description + " (an earlier attempt of this call may have been applied)"
                : description);
  }

  private static Status.Code code(Reply reply) {
    if (!isRepeatable(reply.getCode())) {
      return Failures.statusOf(reply.getCode()).getCode();
    }
    // Waiting does not end it. FAILED_PRECONDITION would claim that the command is settled.
    return reply.getReason().equals(FormatRefusal.REASON)
        ? Status.Code.UNIMPLEMENTED
        : Status.Code.UNAVAILABLE;
  }

  /** The families "retry" and "unknown". A newer leader may answer with a code that is new. */
  private static boolean isRepeatable(ResultCode code) {
    return code == ResultCode.UNRECOGNIZED || code.getNumber() >= ResultCode.NOT_LEADER_VALUE;
  }

  private static void pushBack(int waitMillis, Deadline deadline, Metadata trailers) {
    if (waitMillis >= PUSHBACK_MILLIS_MIN) {
      boolean fits =
          waitMillis <= PUSHBACK_MILLIS_MAX
              && (deadline == null || waitMillis < deadline.timeRemaining(TimeUnit.MILLISECONDS));
      trailers.put(PUSHBACK, fits ? Integer.toString(waitMillis) : "-1");
    }
  }

  private static String shortened(String message) {
    byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
    return bytes.length <= MESSAGE_BYTES_MAX
        ? message
        : new String(bytes, 0, MESSAGE_BYTES_MAX, StandardCharsets.UTF_8) + "...";
  }
}
