package io.rialto.node.ingress.call;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/** Refuses calls at the port, and counts the refusals since the process started. Thread-safe. */
public final class Refusals {

  /** The codes that are counted. NOT_LEADER is a redirection, and is not. */
  public static final List<ResultCode> CODES =
      List.of(
          ResultCode.NOT_LOGGED_IN,
          ResultCode.PERMISSION_DENIED,
          ResultCode.INVALID_ARGUMENT,
          ResultCode.OVERLOADED,
          ResultCode.UNAVAILABLE);

  private final AtomicLongArray counts = new AtomicLongArray(CODES.size());

  /** Ends the call: with a reply where its type has a result code, else with a status. */
  public <Q, R> ServerCall.Listener<Q> refuse(ServerCall<Q, R> call, Refusal refusal) {
    count(refusal.code());
    if (!Failures.answer(call, refusal)) {
      call.close(Failures.status(refusal), new Metadata());
    }
    return new ServerCall.Listener<>() {};
  }

  public void count(ResultCode code) {
    int place = CODES.indexOf(code);
    if (place >= 0) {
      counts.incrementAndGet(place);
    }
  }

  /** Calls and commands that were refused with one of the {@link #CODES}. */
  public long counted(ResultCode code) {
    return counts.get(CODES.indexOf(code));
  }
}
