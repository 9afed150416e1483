package io.rialto.node.ingress.call;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.rialto.node.archive.ArchiveException;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.store.Corruption;
import io.rialto.node.store.StoreException;
import io.rialto.proto.trading.ResolveReply;
import io.rialto.proto.trading.ResultCode;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * The one place where failures become what a caller sees: a {@link Refusal} where the reply has a
 * result code, a gRPC status where it has none.
 */
public final class Failures {

  private Failures() {}

  /** The refusal that tells of a read's failure, or null if it is none that was foreseen. */
  public static Refusal refusal(Throwable failure) {
    Throwable cause = cause(failure);
    if (cause instanceof RefusedException refused) {
      return refused.refusal();
    }
    if (cause instanceof NotOpenException) {
      return Refusal.unavailable(cause.getMessage());
    }
    if (cause instanceof StoreException && Corruption.caused(cause)) {
      return Refusal.unavailable("this node's copy of that data is damaged: ask another node");
    }
    if (cause instanceof TimeoutException) {
      return Refusal.unavailable("this node has not applied that log index in time");
    }
    if (cause instanceof RejectedExecutionException) {
      return Refusal.overloaded("too many reads wait on this node");
    }
    return null;
  }

  public static Status status(Throwable failure) {
    Throwable cause = cause(failure);
    Refusal refusal = refusal(cause);
    if (refusal != null) {
      return status(refusal);
    }
    if (cause instanceof ArchiveException fault) {
      Status status =
          switch (fault.kind()) {
            case LOST, DELETED -> Status.DATA_LOSS;
            case UNREACHABLE -> Status.UNAVAILABLE;
            case COLD -> Status.FAILED_PRECONDITION;
          };
      return status.withDescription(fault.getMessage());
    }
    if (cause instanceof StatusException status) {
      return status.getStatus();
    }
    if (cause instanceof StatusRuntimeException status) {
      return status.getStatus();
    }
    return Status.INTERNAL.withDescription("the node failed to answer").withCause(cause);
  }

  public static Status status(Refusal refusal) {
    return statusOf(refusal.code()).withDescription(refusal.code() + ": " + refusal.message());
  }

  /** By the family of the code: rejections, retries and unknown outcomes are never mixed. */
  public static Status statusOf(ResultCode code) {
    if (code == ResultCode.PERMISSION_DENIED) {
      return Status.PERMISSION_DENIED;
    }
    if (code == ResultCode.NOT_LOGGED_IN) {
      return Status.UNAUTHENTICATED;
    }
    if (code == ResultCode.INVALID_ARGUMENT) {
      return Status.INVALID_ARGUMENT;
    }
    if (code == ResultCode.OVERLOADED) {
      return Status.RESOURCE_EXHAUSTED;
    }
    return switch (code.getNumber() / 1000) {
      case 0 -> Status.OK;
      case 8 -> Status.UNAVAILABLE;
      case 9 -> Status.UNKNOWN;
      default -> Status.FAILED_PRECONDITION;
    };
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  /** How a call's answer tells of a refusal; empty for a stream, which has to end instead. */
  @SuppressWarnings("unchecked")
  public static <R> Optional<R> answer(MethodDescriptor<?, R> method, Refusal refusal) {
    Message kind = kind(method);
    if (kind instanceof ResolveReply) {
      return Optional.of((R) ResolveReply.newBuilder().setReply(Replies.reply(refusal)).build());
    }
    return kind != null && kind.getDescriptorForType().findFieldByName("code") != null
        ? Optional.of((R) Replies.refused(kind, refusal))
        : Optional.empty();
  }

  /** Answers a call with a refusal; false if its kind has no such answer. */
  public static <R> boolean answer(ServerCall<?, R> call, Refusal refusal) {
    Optional<R> answer = answer(call.getMethodDescriptor(), refusal);
    answer.ifPresent(
        reply -> {
          call.sendHeaders(new Metadata());
          call.sendMessage(reply);
          call.close(Status.OK, new Metadata());
        });
    return answer.isPresent();
  }

  private static Message kind(MethodDescriptor<?, ?> method) {
    return method.getResponseMarshaller() instanceof PrototypeMarshaller<?> marshaller
        ? (Message) marshaller.getMessagePrototype()
        : null;
  }
}
