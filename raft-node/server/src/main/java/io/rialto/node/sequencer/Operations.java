package io.rialto.node.sequencer;

import com.google.protobuf.UnknownFieldSet;
import io.rialto.proto.log.EndSession;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.log.OpenSession;
import io.rialto.proto.log.RequestCommand;
import io.rialto.proto.log.Resolve;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.ShapeLimits;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.EndSessionRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.SessionCommand;
import java.util.function.Consumer;

/**
 * Checks what callers send and turns it into operations for the log. What breaks a rule is refused
 * here: nothing is recorded and no state changes.
 */
public final class Operations {
  private Operations() {}

  /** What is wrong with the session's part of a command or the command itself; null if nothing. */
  public static Refusal fault(SessionCommand sent) {
    if (sent.getSession() <= 0) {
      return Refusal.invalid(
          "session " + Long.toUnsignedString(sent.getSession()) + " is not one that was opened");
    }
    if (sent.getSequence() <= 0) {
      return Refusal.invalid(
          "sequence " + Long.toUnsignedString(sent.getSequence()) + " is not 1 to 2^63 - 1");
    }
    Refusal lowest = lowestFault(sent.getLowestUnanswered(), sent.getSequence());
    if (lowest != null) {
      return lowest;
    }
    if (sent.getPredecessor() < 0 || sent.getPredecessor() >= sent.getSequence()) {
      return Refusal.invalid(
          "predecessor "
              + Long.toUnsignedString(sent.getPredecessor())
              + " is not below the sequence "
              + sent.getSequence());
    }
    Refusal shape = fault(sent.getCommand());
    if (shape != null) {
      return shape;
    }
    return sent.getSequence() - sent.getLowestUnanswered() < SequencerLimits.SEQUENCE_WINDOW
        ? null
        : Refusal.overloaded(
            "sequence "
                + sent.getSequence()
                + " is "
                + SequencerLimits.SEQUENCE_WINDOW
                + " or more above the lowest unanswered one, "
                + sent.getLowestUnanswered());
  }

  /** What is wrong with the request; null if nothing. */
  public static Refusal fault(ExecuteRequest sent) {
    Refusal id = requestIdFault(sent.getRequestId());
    return id == null ? fault(sent.getCommand()) : id;
  }

  /** What is wrong with a request id, which may be empty; null if nothing. */
  public static Refusal requestIdFault(String id) {
    if (id.length() > SequencerLimits.REQUEST_ID_LENGTH_MAX
        || !id.chars().allMatch(c -> c >= ' ' && c <= '~')) {
      return Refusal.invalid(
          "the request id of "
              + id.length()
              + " characters is not 1 to "
              + SequencerLimits.REQUEST_ID_LENGTH_MAX
              + " printable ASCII characters");
    }
    return null;
  }

  /** What is wrong with the request; null if nothing. */
  public static Refusal fault(ResolveRequest sent) {
    if (sent.getSession() <= 0 || sent.getSequence() <= 0) {
      return Refusal.invalid(
          "session "
              + Long.toUnsignedString(sent.getSession())
              + " and sequence "
              + Long.toUnsignedString(sent.getSequence())
              + " are not both 1 to 2^63 - 1");
    }
    return lowestFault(sent.getLowestUnanswered(), sent.getSequence());
  }

  private static Refusal lowestFault(long lowest, long sequence) {
    return lowest >= 0 && lowest <= sequence
        ? null
        : Refusal.invalid(
            "lowest_unanswered "
                + Long.toUnsignedString(lowest)
                + " is above the sequence "
                + sequence);
  }

  /** Whether the cluster takes a long symbol is for its {@link SettingGate} to say. */
  private static Refusal fault(Command command) {
    return CommandShape.check(command, SymbolRules.EXCHANGE, ShapeLimits.LARGE_CALL_BYTES_MAX)
        .map(Refusal::invalid)
        .orElse(null);
  }

  /**
   * One of those that a client has sent together.
   *
   * @param arrivedNanos when they were received
   */
  public static Waiting sessionCommand(
      Caller caller, SessionCommand sent, Request request, ReplyTo replyTo, long arrivedNanos) {
    return Waiting.of(
        caller.operation().setSessionCommand(checked(sent)).build(),
        request,
        new Attempt.OfSequence(sent.getSession(), sent.getSequence()),
        replyTo,
        arrivedNanos);
  }

  public static Waiting requestCommand(
      Caller caller, ExecuteRequest sent, Request request, ReplyTo replyTo) {
    RequestCommand checked =
        RequestCommand.newBuilder()
            .setRequestId(sent.getRequestId())
            .setCommand(checked(sent.getCommand()))
            .build();
    return Waiting.of(
            caller.operation().setRequestCommand(checked).build(),
            request,
            sent.getRequestId().isEmpty()
                ? null
                : new Attempt.OfRequest(caller.request(sent.getRequestId())),
            replyTo,
            System.nanoTime())
        .sentAt(sent.getSentMillis());
  }

  /**
   * Asks for the recorded reply to a command, and never executes it: as its own predecessor the
   * command is answered PREDECESSOR_MISSING unless it has a reply.
   */
  public static Waiting replyLookup(
      Caller caller, SessionCommand sent, Request request, ReplyTo replyTo) {
    SessionCommand lookup = sent.toBuilder().setPredecessor(sent.getSequence()).build();
    return sessionCommand(caller, lookup, request, replyTo, System.nanoTime()).asLookup();
  }

  /** Asks for the reply to a request that is known to have one. */
  public static Waiting replyLookup(
      Caller caller, ExecuteRequest sent, Request request, ReplyTo replyTo) {
    return requestCommand(caller, sent, request, replyTo).asLookup();
  }

  /**
   * A request that stays out of the log. It is refused with its fault only when the applied state
   * shows what has become of its earlier attempts, and otherwise as a retry or unknown.
   */
  public static Waiting invalidRequest(
      Caller caller, ExecuteRequest sent, Refusal fault, ReplyTo replyTo) {
    return requestCommand(caller, sent, Request.NONE, replyTo).withFault(fault);
  }

  public static Waiting openSession(Caller caller, ReplyTo replyTo) {
    return Waiting.of(
        caller.operation().setOpenSession(OpenSession.getDefaultInstance()).build(), null, replyTo);
  }

  public static Waiting endSession(Caller caller, EndSessionRequest sent, ReplyTo replyTo) {
    EndSession checked = EndSession.newBuilder().setSession(sent.getSession()).build();
    return Waiting.of(caller.operation().setEndSession(checked).build(), null, replyTo);
  }

  public static Waiting resolve(Caller caller, ResolveRequest sent, ReplyTo replyTo) {
    Resolve checked =
        Resolve.newBuilder()
            .setSession(sent.getSession())
            .setSequence(sent.getSequence())
            .setLowestUnanswered(sent.getLowestUnanswered())
            .build();
    return Waiting.of(caller.operation().setResolve(checked).build(), null, replyTo);
  }

  private static SessionCommand checked(SessionCommand sent) {
    Command command = checked(sent.getCommand());
    return command == sent.getCommand() && isKnown(sent.getUnknownFields())
        ? sent
        : sent.toBuilder()
            .setCommand(command)
            .setUnknownFields(UnknownFieldSet.getDefaultInstance())
            .build();
  }

  private static Command checked(Command command) {
    Command normal = CommandShape.normalise(command);
    return isKnown(normal.getUnknownFields()) && normal.getSchemaFingerprint().isEmpty()
        ? normal
        : normal.toBuilder()
            .clearSchemaFingerprint()
            .setUnknownFields(UnknownFieldSet.getDefaultInstance())
            .build();
  }

  /** Fields that this version does not know would bloat the log unchecked. */
  private static boolean isKnown(UnknownFieldSet unknown) {
    return unknown.getSerializedSize() == 0;
  }

  /** Something about users; its rights are the machine's to judge. */
  public static Waiting order(Caller caller, Consumer<LoggedOperation.Builder> order, ReplyTo to) {
    LoggedOperation.Builder operation = caller.operation();
    order.accept(operation);
    Attempt attempt =
        operation.hasChangeId()
            ? new Attempt.OfChange(caller.request(operation.getChangeId().getRequestId()))
            : null;
    return Waiting.of(operation.build(), attempt, to).sentAt(caller.change().sentMillis());
  }
}
