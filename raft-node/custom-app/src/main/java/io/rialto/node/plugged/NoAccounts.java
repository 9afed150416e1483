package io.rialto.node.plugged;

import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.rialto.node.application.StateReads;
import io.rialto.node.application.StateReads.Freshness;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.SetSymbolsReply;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.trading.LatestQuote;
import io.rialto.proto.trading.PriceHistoryRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummariesRequest;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.util.List;
import java.util.Optional;

/**
 * Answers trading's gRPC methods for a custom state machine, as a cluster without accounts and
 * prices would. Clients call them on any cluster: the console, for one, finds out by a summary
 * whether it needs a login.
 */
record NoAccounts(StateReads reads) {

  List<ServerMethodDefinition<?, ?>> methods() {
    return List.of(
        ServerMethodDefinition.create(
            TradingGrpc.getSummaryMethod(), ServerCalls.asyncUnaryCall(this::summary)),
        ServerMethodDefinition.create(
            TradingGrpc.getSummariesMethod(),
            ServerCalls.asyncServerStreamingCall(this::summaries)),
        ServerMethodDefinition.create(
            TradingGrpc.getPriceHistoryMethod(),
            ServerCalls.asyncServerStreamingCall(this::priceHistory)),
        ServerMethodDefinition.create(
            ClusterGrpc.getSetSymbolsMethod(),
            ServerCalls.asyncUnaryCall((_, out) -> refuseSymbols(out))));
  }

  private void summary(SummaryRequest request, StreamObserver<SummaryReply> out) {
    String user = request.getUser();
    Optional<String> fault = CommandShape.checkUser(user);
    if (fault.isPresent()) {
      reads.refuse(Refusal.invalid(fault.get()), SummaryReply.getDefaultInstance(), out);
      return;
    }
    reads.lookUp(
        new Freshness(request.getConsistency(), request.getMinLogIndex()),
        request,
        SummaryReply.getDefaultInstance(),
        out,
        (view, reader, sink) -> {
          Reads.require(reader.mayRead(user));
          sink.send(
              empty(view, ResultCode.UNKNOWN_USER).setMessage("there is no user " + user).build());
        });
  }

  private void summaries(SummariesRequest request, StreamObserver<SummaryReply> out) {
    reads.scan(
        new Freshness(request.getConsistency(), request.getMinLogIndex()),
        SummaryReply.getDefaultInstance(),
        out,
        (view, reader, sink) -> {
          Reads.require(reader.mayReadAll());
          sink.send(empty(view, ResultCode.OK).build());
        });
  }

  private static SummaryReply.Builder empty(StateView view, ResultCode code) {
    return Replies.readFrom(view, SummaryReply.newBuilder().setCode(code));
  }

  private void priceHistory(PriceHistoryRequest request, StreamObserver<LatestQuote> out) {
    SymbolRules.EXCHANGE
        .check(request.getSymbol())
        .ifPresentOrElse(
            fault -> reads.refuse(Refusal.invalid(fault), LatestQuote.getDefaultInstance(), out),
            out::onCompleted);
  }

  private static void refuseSymbols(StreamObserver<SetSymbolsReply> out) {
    out.onError(
        Status.FAILED_PRECONDITION
            .withDescription("a custom state machine has no stock symbols")
            .asRuntimeException());
  }
}
