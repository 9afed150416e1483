package io.rialto.node.access;

import io.rialto.node.sequencer.RefusedException;
import java.util.concurrent.CompletableFuture;

/** Who hashes passwords: each takes a processor for tens of milliseconds. Thread-safe. */
@FunctionalInterface
public interface Hashing {

  /** Argon2id, 32 bytes; fails with {@link RefusedException} if too many passwords wait. */
  CompletableFuture<byte[]> hash(String password, byte[] salt);
}
