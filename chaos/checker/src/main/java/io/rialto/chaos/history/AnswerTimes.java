package io.rialto.chaos.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** When commands were answered, over a whole run. */
public final class AnswerTimes {

  private final long[] sorted;

  /**
   * @param answeredNanos in any order
   */
  public AnswerTimes(long[] answeredNanos) {
    this.sorted = answeredNanos.clone();
    Arrays.sort(sorted);
  }

  /**
   * The longest time between two answers that reaches into a stretch of time. Answers that were on
   * their way when it began do not shorten it.
   *
   * @return milliseconds; 0 if no command was answered after the stretch began
   */
  public long longestGapMillis(long fromNanos, long toNanos) {
    int first = Arrays.binarySearch(sorted, fromNanos + 1);
    long longest = 0;
    for (int i = Math.max(1, first < 0 ? -first - 1 : first);
        i < sorted.length && sorted[i - 1] < toNanos;
        i++) {
      longest = Math.max(longest, sorted[i] - sorted[i - 1]);
    }
    return longest / 1_000_000;
  }

  /** A time without an answer. */
  public record Gap(long fromNanos, long toNanos) {}

  /**
   * The gaps of some length or more in a run, also one that lasts to its end. The wait for the
   * first answer is the clients' start, and counts only if no answer came at all.
   */
  public List<Gap> gaps(long millisMin, long startNanos, long endNanos) {
    List<Gap> gaps = new ArrayList<>();
    int count = (int) Arrays.stream(sorted).filter(nanos -> nanos < endNanos).count();
    long from = count == 0 ? startNanos : sorted[0];
    for (int i = 0; i <= count; i++) {
      long to = i < count ? sorted[i] : endNanos;
      if (to - from >= millisMin * 1_000_000) {
        gaps.add(new Gap(from, to));
      }
      from = to;
    }
    return gaps;
  }
}
