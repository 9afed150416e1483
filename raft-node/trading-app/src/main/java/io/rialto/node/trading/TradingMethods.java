package io.rialto.node.trading;

import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.rialto.node.application.StateReads;
import io.rialto.node.application.StateReads.Freshness;
import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.EventCursor;
import io.rialto.node.machine.trading.PriceHistory;
import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.Summary;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.SetSymbolsReply;
import io.rialto.proto.cluster.SetSymbolsRequest;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.trading.LatestQuote;
import io.rialto.proto.trading.MissingPrice;
import io.rialto.proto.trading.PriceHistoryRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummariesRequest;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The gRPC methods that only trading has. None of them blocks.
 *
 * @param switchSymbols switches the cluster to exchange symbols
 */
record TradingMethods(
    StateReads reads,
    OrderChecks checks,
    Stocks stocks,
    Supplier<CompletableFuture<Void>> switchSymbols) {

  List<ServerMethodDefinition<?, ?>> all() {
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
            ClusterGrpc.getSetSymbolsMethod(), ServerCalls.asyncUnaryCall(this::setSymbols)));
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
        // Only the user counts: a retry may ask for another log index.
        SummaryRequest.newBuilder().setUser(user).build(),
        SummaryReply.getDefaultInstance(),
        out,
        (view, reader, sink) -> {
          Reads.require(reader.mayRead(user));
          sink.send(summaryOf(user, view));
        });
  }

  private SummaryReply summaryOf(String user, StateView view) {
    SummaryReply.Builder reply = Replies.readFrom(view, SummaryReply.newBuilder());
    Summary summary = AccountReader.summary(view, user);
    if (summary == null) {
      return reply.setCode(ResultCode.UNKNOWN_USER).setMessage("there is no user " + user).build();
    }
    return reply
        .setCode(ResultCode.OK)
        .setSummary(TradingReplies.summary(summary))
        .setEventCursor(EventCursor.ofSummary(view))
        .addAllMissingPrices(missingPrices(view, user))
        .build();
  }

  /** Why a user's open orders get no prices, as far as this node knows. */
  private List<MissingPrice> missingPrices(StateView view, String user) {
    List<MissingPrice> missing = checks.missing();
    Set<String> own = missing.isEmpty() ? Set.of() : PriceReader.orderSymbols(view, user);
    Map<String, List<String>> spellings =
        own.stream().collect(Collectors.groupingBy(stocks::keyOf));
    return missing.stream()
        .flatMap(
            price ->
                spellings.getOrDefault(price.getSymbol(), List.of()).stream()
                    .map(symbol -> price.toBuilder().setSymbol(symbol).build()))
        .toList();
  }

  private void summaries(SummariesRequest request, StreamObserver<SummaryReply> out) {
    reads.scan(
        new Freshness(request.getConsistency(), request.getMinLogIndex()),
        SummaryReply.getDefaultInstance(),
        out,
        (view, reader, sink) -> {
          Reads.require(reader.mayReadAll());
          sendSummaries(view, sink);
        });
  }

  /** Without any user, one reply still says which state was read. */
  private static void sendSummaries(StateView view, StateReads.Sink<SummaryReply> sink) {
    SummaryReply.Builder reply =
        Replies.readFrom(view, SummaryReply.newBuilder())
            .setCode(ResultCode.OK)
            .setEventCursor(EventCursor.ofSummary(view));
    AccountReader.users(
        view,
        user ->
            sink.send(
                reply
                    .setSummary(TradingReplies.summary(AccountReader.summary(view, user)))
                    .build()));
    if (!reply.hasSummary()) {
      sink.send(reply.build());
    }
  }

  /** From this node's state at once, like a watch. */
  private void priceHistory(PriceHistoryRequest request, StreamObserver<LatestQuote> out) {
    Optional<String> fault = SymbolRules.EXCHANGE.check(request.getSymbol());
    if (fault.isPresent()) {
      reads.refuse(Refusal.invalid(fault.get()), LatestQuote.getDefaultInstance(), out);
      return;
    }
    reads.lookUp(
        Freshness.ANY,
        request,
        LatestQuote.getDefaultInstance(),
        out,
        (view, reader, sink) -> {
          Reads.require(reader.refusal());
          PriceHistory.of(view, request.getSymbol().toUpperCase(Locale.ROOT))
              .forEach(quote -> sink.send(TradingReplies.latestQuote(quote)));
        });
  }

  private void setSymbols(SetSymbolsRequest request, StreamObserver<SetSymbolsReply> out) {
    if (request.getSymbols() != Symbols.EXCHANGE) {
      out.onError(
          Status.FAILED_PRECONDITION
              .withDescription("a cluster can only switch to exchange symbols")
              .asRuntimeException());
      return;
    }
    var unused =
        switchSymbols
            .get()
            .whenComplete(
                (_, failure) -> {
                  if (failure == null) {
                    out.onNext(SetSymbolsReply.getDefaultInstance());
                    out.onCompleted();
                  } else {
                    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                    out.onError(
                        Status.UNAVAILABLE
                            .withDescription(cause.getMessage())
                            .asRuntimeException());
                  }
                });
  }
}
