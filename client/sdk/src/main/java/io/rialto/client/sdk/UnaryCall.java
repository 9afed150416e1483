package io.rialto.client.sdk;

import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.function.Consumer;

/**
 * One attempt of a call with one reply. It tells whether the request may have left this machine:
 * when it surely has not, nothing can have happened. The answer comes on the channel's executor.
 */
final class UnaryCall<R> extends ClientCall.Listener<R> {

  /**
   * How the attempt ended.
   *
   * @param reply null if there is none; then {@code status} says why
   * @param sent whether the request may have reached a node
   * @param leader the leader's endpoint if the node forwarded, else empty
   */
  record Answer<R>(R reply, Status status, boolean sent, String leader) {

    static <R> Answer<R> of(R reply, Status status, boolean sent, String leader) {
      Status ending =
          status.isOk() && reply == null
              ? Status.INTERNAL.withDescription("the node closed the call without a reply")
              : status;
      return new Answer<>(ending.isOk() ? reply : null, ending, sent, leader);
    }
  }

  private final Consumer<Answer<R>> whenDone;
  private final SentMark mark = new SentMark();
  private R reply;
  private String leader = "";

  private UnaryCall(Consumer<Answer<R>> whenDone) {
    this.whenDone = whenDone;
  }

  static <Q, R> SentMark start(
      Channel channel,
      MethodDescriptor<Q, R> method,
      Q request,
      Deadline deadline,
      Consumer<Answer<R>> whenDone) {
    UnaryCall<R> listener = new UnaryCall<>(whenDone);
    ClientCall<Q, R> call = listener.mark.newCall(channel, method, deadline);
    call.start(listener, new Metadata());
    call.request(2);
    call.sendMessage(request);
    call.halfClose();
    return listener.mark;
  }

  @Override
  public void onHeaders(Metadata headers) {
    leader = LeaderHeader.in(headers);
  }

  @Override
  public void onMessage(R message) {
    reply = message;
  }

  @Override
  public void onClose(Status closing, Metadata trailers) {
    Status status = mark.ended(closing);
    if (leader.isEmpty()) {
      leader = LeaderHeader.in(trailers);
    }
    // A port of another service has received the request, but no node has.
    boolean isSent =
        mark.isSent()
            && (status.isOk() || !ConnectionFailure.of(status).equals(Diagnosis.OTHER_SERVICE));
    whenDone.accept(Answer.of(reply, status, isSent, leader));
  }
}
