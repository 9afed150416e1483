package io.rialto.machine;

import com.google.protobuf.Message;
import java.util.List;

/**
 * A service of API level 2, which needs storage format 8. Beside these methods, it gets {@link
 * RowReader#scanFrom}, {@link Rejection#reason} and requests of up to 64 KB.
 *
 * <p>Its jar names it in {@code META-INF/services/io.rialto.machine.ServiceV2}, and has no such
 * file for {@link Service}. A release that lacks this level therefore refuses the jar.
 */
public interface ServiceV2 extends Service {
  /**
   * The key prefixes for whose change a query waits; none if its answer is final. Asked after
   * {@link #query} has returned, with the same rows, if the caller is willing to wait. When a row
   * under one of them changes, the node calls both again. Any thread.
   *
   * @return at most 16 prefixes
   */
  default List<String> awaits(Message query, Context context, RowReader rows) {
    return List.of();
  }

  /**
   * The rows come from a backup or a recovery, so clients may have seen later states. Called once,
   * before {@link #resumed}. If it throws, the node halts.
   */
  default void restored(Context context, RowWriter rows) {}

  /**
   * No rule has run between {@code sinceMillis} and the context's time, which is more than 2 s
   * later. Called before {@link #timePassed}. If it throws, the node halts.
   */
  default void resumed(Context context, long sinceMillis, RowWriter rows) {}

  /**
   * The log time at which {@link #timePassed} next has work. Asked after each entry. The leader
   * writes an entry at that time, or after a short pause if it has come. If it throws, the node
   * halts.
   */
  default long nextDueMillis(Context context, RowReader rows) {
    return Long.MAX_VALUE;
  }

  /**
   * For how long a caller's own request id or idempotency key lasts, from storage format 11 on.
   * Return a constant of 10 minutes to 3,650 days; nodes refuse a jar with any other value. That of
   * the jar in force applies to existing ids too.
   */
  default long requestIdRetentionMillis() {
    return 30 * 86_400_000L;
  }
}
