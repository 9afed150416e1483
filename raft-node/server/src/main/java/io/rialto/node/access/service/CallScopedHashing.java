package io.rialto.node.access.service;

import io.grpc.Context;
import io.rialto.node.access.Hashing;
import java.util.concurrent.CompletableFuture;

/** Cancels a hash when the gRPC call that asked for it ends. Thread-safe. */
public record CallScopedHashing(Hashing hashing) implements Hashing {

  @Override
  public CompletableFuture<byte[]> hash(String password, byte[] salt) {
    CompletableFuture<byte[]> hash = hashing.hash(password, salt);
    Context.current().addListener(ended -> hash.cancel(false), Runnable::run);
    return hash;
  }
}
