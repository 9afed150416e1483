package io.rialto.chaos.bench;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.MakeCodeReply;
import io.rialto.proto.access.MakeCodeRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Sends calls that must be refused to the leader, at a steady rate whatever the answers. In turn: a
 * QUOTE in the victim's name without a login, the same by another trader, and MakeCode for the
 * victim without a login.
 */
final class RefusedLoad implements AutoCloseable {
  private static final int LETTERS = 26;

  private final ManagedChannel channel;
  private final TradingGrpc.TradingStub otherTrader;
  private final String victim;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final AtomicLong refused = new AtomicLong();
  private final AtomicLong served = new AtomicLong();
  private ScheduledFuture<?> sending;
  private int sent;

  RefusedLoad(String leader, Path tls, String otherTradersToken, String victim) throws IOException {
    this.victim = victim;
    channel =
        Grpc.newChannelBuilder(leader, new TlsFolder(tls).ofClient())
            .proxyDetector(address -> null)
            .directExecutor()
            .build();
    Metadata login = new Metadata();
    login.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
        "Bearer " + otherTradersToken);
    otherTrader =
        TradingGrpc.newStub(channel)
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(login));
  }

  void start(int perSecond) {
    long everyNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
    sending = thread.scheduleAtFixedRate(this::send, 0, everyNanos, TimeUnit.NANOSECONDS);
  }

  void stop() {
    sending.cancel(false);
  }

  private void send() {
    switch (sent++ % 3) {
      case 0 -> TradingGrpc.newStub(channel).execute(quote(), counted(Reply::getCode));
      case 1 -> otherTrader.execute(quote(), counted(Reply::getCode));
      default ->
          AccessGrpc.newStub(channel)
              .makeCode(
                  MakeCodeRequest.newBuilder().setUser(victim).build(),
                  counted(MakeCodeReply::getCode));
    }
  }

  /** Of ever other symbols, each of which would cost a lookup. */
  private ExecuteRequest quote() {
    StringBuilder symbol = new StringBuilder();
    for (int rest = sent; symbol.length() < 3; rest /= LETTERS) {
      symbol.append((char) ('A' + rest % LETTERS));
    }
    return ExecuteRequest.newBuilder()
        .setCommand(
            Command.newBuilder()
                .setKind(CommandKind.QUOTE)
                .setUser(victim)
                .setSymbol(symbol.toString()))
        .build();
  }

  private <R> StreamObserver<R> counted(Function<R, ResultCode> codeOf) {
    return new StreamObserver<>() {
      @Override
      public void onNext(R reply) {
        ResultCode code = codeOf.apply(reply);
        if (code == ResultCode.NOT_LOGGED_IN || code == ResultCode.PERMISSION_DENIED) {
          refused.incrementAndGet();
        } else if (code == ResultCode.OK) {
          served.incrementAndGet();
        }
      }

      @Override
      public void onError(Throwable unanswered) {
        // It is missing from the rate that is reported.
      }

      @Override
      public void onCompleted() {
        // The reply was counted.
      }
    };
  }

  long refused() {
    return refused.get();
  }

  /** Calls that were carried out; there must be none. */
  long served() {
    return served.get();
  }

  @Override
  public void close() {
    thread.shutdownNow();
    channel.shutdownNow();
  }
}
