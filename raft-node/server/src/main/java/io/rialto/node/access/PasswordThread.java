package io.rialto.node.access;

import io.rialto.node.process.Schedulers;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator.BlockPool;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator.FixedBlockPool;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Hashes passwords one after the other, with few waiting: whoever asks for more is sent away, and
 * trading goes on. The memory that each takes is the same again.
 *
 * <p>The newest goes first, and one whose future was cancelled leaves the queue. In order of
 * arrival a slow host would, under a burst, hash only for callers who are about to give up and try
 * again.
 */
public final class PasswordThread implements Hashing, AutoCloseable {

  /** Passwords that wait to be hashed or compared: one takes tens of milliseconds. */
  static final int PASSWORDS_WAITING_MAX = 16;

  static final int KILOBYTES = 19 * 1024;
  static final int ROUNDS = 2;
  private static final int HASH_BYTES = 32;

  /** Made by the thread for its first password. */
  private Argon2 argon2;

  private final BiFunction<String, byte[], byte[]> function;

  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingDeque<>(PASSWORDS_WAITING_MAX) {
            @Override
            public boolean offer(Runnable task) {
              return offerFirst(task);
            }
          },
          Schedulers.daemonThreads("rialto-password"));

  public PasswordThread() {
    function = this::argon2;
  }

  PasswordThread(BiFunction<String, byte[], byte[]> function) {
    this.function = function;
  }

  @Override
  public CompletableFuture<byte[]> hash(String password, byte[] salt) {
    CompletableFuture<byte[]> hash = new CompletableFuture<>();
    try {
      return hash.completeAsync(
          () -> function.apply(password, salt),
          task -> {
            thread.execute(task);
            hash.whenComplete((made, cancelled) -> thread.remove(task));
          });
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedFuture(
          new RefusedException(Refusal.overloaded("too many passwords wait")));
    }
  }

  private byte[] argon2(String password, byte[] salt) {
    if (argon2 == null) {
      argon2 = new Argon2();
    }
    return argon2.hash(password, salt);
  }

  /**
   * Kept out of a node's start: loading the first class of Bouncy Castle verifies its signed jar.
   */
  private static final class Argon2 {
    private final BlockPool memory =
        new FixedBlockPool(Argon2BytesGenerator.getBlockCount(KILOBYTES, 1));

    byte[] hash(String password, byte[] salt) {
      Argon2BytesGenerator generator = new Argon2BytesGenerator();
      generator.init(
          new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
              .withVersion(Argon2Parameters.ARGON2_VERSION_13)
              .withMemoryAsKB(KILOBYTES)
              .withIterations(ROUNDS)
              .withParallelism(1)
              .withSalt(salt)
              .withBlockPool(memory)
              .build());
      byte[] hash = new byte[HASH_BYTES];
      // The same letters can be typed in several ways.
      String typed = Normalizer.normalize(password, Normalizer.Form.NFKC);
      generator.generateBytes(typed.getBytes(StandardCharsets.UTF_8), hash);
      return hash;
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
