package io.rialto.node.trading.quotes;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A real channel that counts how often its connect backoff was reset. */
final class CountingChannel extends ManagedChannel {
  private final ManagedChannel real;
  private final AtomicInteger resets = new AtomicInteger();

  CountingChannel(ManagedChannel real) {
    this.real = real;
  }

  int backoffResets() {
    return resets.get();
  }

  @Override
  public void resetConnectBackoff() {
    resets.incrementAndGet();
    real.resetConnectBackoff();
  }

  @Override
  public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
    return real.newCall(method, options);
  }

  @Override
  public String authority() {
    return real.authority();
  }

  @Override
  public ManagedChannel shutdown() {
    return real.shutdown();
  }

  @Override
  public ManagedChannel shutdownNow() {
    return real.shutdownNow();
  }

  @Override
  public boolean isShutdown() {
    return real.isShutdown();
  }

  @Override
  public boolean isTerminated() {
    return real.isTerminated();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return real.awaitTermination(timeout, unit);
  }
}
