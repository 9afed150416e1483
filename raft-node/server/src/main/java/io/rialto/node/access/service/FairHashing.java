package io.rialto.node.access.service;

import io.rialto.node.access.Hashing;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.call.CallSlots;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.transport.Origin;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Keeps one address from filling the queue of passwords that wait to be hashed. Thread-safe. */
public final class FairHashing implements Hashing {
  /** Passwords from one address that may wait to be hashed or compared. */
  private static final int PASSWORDS_PER_ADDRESS_MAX = 8;

  private final Hashing hashing;
  private final CallSlots slots = new CallSlots(Integer.MAX_VALUE, PASSWORDS_PER_ADDRESS_MAX);

  public FairHashing(Hashing hashing) {
    this.hashing = hashing;
  }

  @Override
  public CompletableFuture<byte[]> hash(String password, byte[] salt) {
    Origin origin = Authentication.origin();
    Optional<Runnable> slot = slots.take(origin == null ? null : origin.address());
    if (slot.isEmpty()) {
      return CompletableFuture.failedFuture(
          new RefusedException(Refusal.overloaded("too many passwords from this address wait")));
    }
    return hashing.hash(password, salt).whenComplete((hash, failure) -> slot.get().run());
  }
}
