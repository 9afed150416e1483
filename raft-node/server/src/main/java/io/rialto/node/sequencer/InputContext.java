package io.rialto.node.sequencer;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** What the sequencer offers an {@link ExternalInput}, on the sequencer's thread. */
public interface InputContext {
  /** A monotonic clock. */
  long nanos();

  /** The leader's wall clock. */
  long stampMillis();

  /** Runs {@code then} on the sequencer's thread, unless the term has ended meanwhile. */
  <T> void whenFetched(CompletableFuture<T> fetch, BiConsumer<T, Throwable> then);

  /** The commands that wait for the key get the next turn, and are checked again. */
  void wake(String key);

  /** They go into the log without it. {@code reason} tells their entry why. */
  void proceedWithout(String key, Consumer<EntryBuilder> reason);

  /**
   * They are sent back, unless they can do without it.
   *
   * @param retryWithinMillis one that has waited less joined late, and gets a fetch of its own
   * @param logTime at which it was fetched
   * @param isOutage whether any other fetch would take as long to fail: then the commands behind
   *     them that lack input are sent back too
   */
  void fail(String key, Refusal refusal, long retryWithinMillis, long logTime, boolean isOutage);
}
