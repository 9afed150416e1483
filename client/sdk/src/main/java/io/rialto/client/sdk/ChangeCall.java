package io.rialto.client.sdk;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.rialto.proto.shape.AdministrativeChanges;
import io.rialto.proto.shape.AdministrativeChanges.Repeat;
import io.rialto.proto.trading.ResultCode;
import java.util.Optional;
import java.util.UUID;

/**
 * Gives the attempts of one of the {@link AdministrativeChanges} their request id and timestamps.
 * Loop thread only.
 */
final class ChangeCall<R extends Message> implements RetryingCall.Reading<R> {
  private final Wires wires;
  private final RetryingCall.Reading<R> replies;
  private final boolean mayDrawAgain;
  private String id;

  private ChangeCall(Wires wires, RetryingCall.Reading<R> replies, Id id, Repeat repeat) {
    this.wires = wires;
    this.replies = replies;
    this.id = id.text();
    this.mayDrawAgain = id.isDrawn() && repeat == Repeat.REPLACEABLE_SECRET;
  }

  /**
   * A request id.
   *
   * @param isDrawn whether it is new, so that only this call can have used it
   */
  record Id(String text, boolean isDrawn) {
    static Id draw() {
      return new Id(UUID.randomUUID().toString(), true);
    }

    /** Throws {@link IllegalArgumentException} unless a node takes it, and a header keeps it. */
    static String checked(String text) {
      if (!text.matches("[!-~]([ -~]{0,62}[!-~])?")) {
        throw new IllegalArgumentException(
            "a request id has 1 to 64 printable ASCII characters, and no blank at either end");
      }
      return text;
    }
  }

  /** Returns {@code replies} itself for a method that is no such change. */
  static <R extends Message> RetryingCall.Reading<R> of(
      Wires wires, MethodDescriptor<?, R> method, Id id, RetryingCall.Reading<R> replies) {
    Optional<Repeat> repeat = AdministrativeChanges.of(method);
    return repeat.isEmpty() ? replies : new ChangeCall<>(wires, replies, id, repeat.get());
  }

  @Override
  public Optional<Metadata> headers() {
    Metadata headers = new Metadata();
    headers.put(AdministrativeChanges.REQUEST_ID, id);
    headers.put(AdministrativeChanges.SENT_MILLIS, Long.toString(wires.clusterClock().millis()));
    return Optional.of(headers);
  }

  @Override
  public RetryingCall.RefusalNote of(R reply) {
    FieldDescriptor time = reply.getDescriptorForType().findFieldByName("cluster_time_millis");
    if (reply.hasField(time)) {
      wires.clusterClock().set((Long) reply.getField(time));
    }
    return replies.of(reply);
  }

  /** The lost attempt is recorded under its id, so no copy of it can void the new secret. */
  @Override
  public boolean beginsAgain(RetryingCall.RefusalNote settling) {
    boolean draws = mayDrawAgain && settling.code() == ResultCode.SECRET_LOST_VALUE;
    if (draws) {
      id = Id.draw().text();
    }
    return draws;
  }

  @Override
  public boolean mayRepeat() {
    return replies.mayRepeat();
  }

  @Override
  public long millisLeft() {
    return replies.millisLeft();
  }
}
