package io.rialto.node.simulation;

import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.Status;
import io.rialto.machine.Messages;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.simulation.SimulatedAuthentication.Admission;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.batch.BatchedRequest;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.CommandBatch;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.OpenSessionReply;
import io.rialto.proto.trading.OpenSessionRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ReplyBatch;
import io.rialto.proto.trading.ResolveReply;
import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import io.rialto.proto.trading.SessionReply;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A node's public gRPC services: hands each request that arrives to the part that answers it. */
final class NodeService {
  private final World world;
  private final SimulatedNode node;

  NodeService(World world, SimulatedNode node) {
    this.world = world;
    this.node = node;
  }

  SimulatedNode node() {
    return node;
  }

  /**
   * Runs in the node's process.
   *
   * @param headers of the call, with the token if the client has a login
   * @param timeoutNanos until the call's gRPC deadline
   * @param answer takes one reply, or one for each command or call of a batch
   * @param close ends the call with a status instead
   */
  void serve(
      Metadata headers,
      long timeoutNanos,
      Message request,
      Consumer<Message> answer,
      Consumer<Status> close) {
    node.authentication()
        .whenKnown(headers, () -> dispatch(headers, timeoutNanos, request, answer, close));
  }

  private void dispatch(
      Metadata headers,
      long timeoutNanos,
      Message request,
      Consumer<Message> answer,
      Consumer<Status> close) {
    if (request instanceof CommandBatch batch) {
      stream(headers, timeoutNanos, batch, answer, close);
    } else if (request instanceof CallBatch batch) {
      for (int position = 0; position < batch.getCallsCount(); position++) {
        serveBatched(batch.getCalls(position), position, timeoutNanos, answer);
      }
    } else if (request instanceof OpenSessionRequest) {
      node.ingress().openSession(admit(headers), reply -> answer.accept(opened(reply)));
    } else if (request instanceof ExecuteRequest execute) {
      node.ingress().request(admit(headers), execute, timeoutNanos, answer::accept);
    } else if (request instanceof ResolveRequest resolve) {
      node.ingress()
          .resolve(
              admit(headers),
              resolve,
              reply -> answer.accept(ResolveReply.newBuilder().setReply(reply).build()));
    } else if (request instanceof SummaryRequest read) {
      readSlowly(admit(headers), read, answer);
    } else if (request instanceof LogInRequest logIn) {
      node.ingress().logIn(logIn.getUser(), answer::accept);
    } else if (request instanceof StatusRequest) {
      answer.accept(
          NodeStatus.newBuilder()
              .setLeaderStableMillis(node.leaderStableMillis())
              .setRequestIdRetentionMillis(node.standing().requestRetentionMillis())
              .build());
    } else {
      close.accept(Status.UNIMPLEMENTED);
    }
  }

  private void serveBatched(
      BatchedRequest call, int position, long timeoutNanos, Consumer<Message> answer) {
    Message request =
        call.getMethod().equals(TradingGrpc.getExecuteMethod().getFullMethodName())
            ? Messages.parse(ExecuteRequest.parser(), call.getRequest())
            : Messages.parse(SummaryRequest.parser(), call.getRequest());
    BatchedResult.Builder result = BatchedResult.newBuilder().setPosition(position);
    serve(
        SimulatedAuthentication.headersOf(call.getToken()),
        timeoutNanos,
        request,
        reply -> answer.accept(result.setReply(reply.toByteString()).build()),
        status -> answer.accept(result.setStatus(status.getCode().value()).build()));
  }

  private Admission admit(Metadata headers) {
    return node.authentication().admit(headers);
  }

  private void stream(
      Metadata headers,
      long timeoutNanos,
      CommandBatch batch,
      Consumer<Message> answer,
      Consumer<Status> close) {
    Refusal refusal = node.authentication().opened(headers).refusal();
    if (refusal != null) {
      close.accept(Failures.status(refusal));
      return;
    }
    Admission who = node.authentication().admitBatch(headers);
    long batchNanos = TimeUnit.MILLISECONDS.toNanos(batch.getTimeoutMillis());
    long leftNanos = batchNanos == 0 ? timeoutNanos : Math.min(timeoutNanos, batchNanos);
    for (SessionCommand command : batch.getCommandsList()) {
      node.ingress()
          .command(who, command, leftNanos, reply -> answer.accept(replied(command, reply)));
    }
  }

  private ReplyBatch replied(SessionCommand command, Reply reply) {
    if (reply.getCode() == ResultCode.UNKNOWN_OUTCOME) {
      world.met(Happening.UNKNOWN_OUTCOME);
    } else if (reply.getCode() == ResultCode.QUOTE_UNAVAILABLE) {
      world.met(Happening.PRICE_NOT_TO_BE_HAD);
    }
    return ReplyBatch.newBuilder()
        .addReplies(
            SessionReply.newBuilder()
                .setSession(command.getSession())
                .setSequence(command.getSequence())
                .setReply(reply))
        .build();
  }

  private OpenSessionReply opened(OpenSessionReply reply) {
    if (reply.getCode() == ResultCode.OK) {
      world.examiner().acknowledged(reply.getLogIndex());
      world.event(node.id(), "opens session " + reply.getSession());
    }
    return reply;
  }

  private void readSlowly(Admission who, SummaryRequest request, Consumer<Message> answer) {
    world.examiner().attempted(0);
    long millis = world.weather().readMillis();
    if (millis == 0) {
      read(who, request, answer);
    } else {
      node.process.after(millis * VirtualTime.MILLIS, () -> read(who, request, answer));
    }
  }

  private void read(Admission who, SummaryRequest request, Consumer<Message> answer) {
    if (who.refusal() != null) {
      answer.accept(SimulatedIngress.refusedRead(who.refusal()));
      return;
    }
    if (request.getConsistency() == Consistency.SESSION) {
      answer.accept(sessionRead(who, request));
      return;
    }
    node.ingress()
        .strictRead(
            who,
            request.getUser(),
            reply -> {
              if (reply.getCodeValue() >= 8_000) {
                world.met(Happening.STRICT_READ_REFUSED);
              }
              answer.accept(reply);
            });
  }

  /** A node that is behind refuses at once, where a real one first waits. */
  private SummaryReply sessionRead(Admission who, SummaryRequest request) {
    long applied = node.state().machine().applied().index();
    if (applied < request.getMinLogIndex()) {
      world.met(Happening.SESSION_READ_REFUSED);
      return SummaryReply.newBuilder().setCode(ResultCode.UNAVAILABLE).build();
    }
    return node.ingress().read(who, request.getUser());
  }
}
