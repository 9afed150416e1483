package io.rialto.client.console.view;

import io.rialto.client.console.ops.ConsoleLimits;
import java.util.Arrays;

/** One figure over time: the last hour by seconds, the last day by minutes. Not thread-safe. */
final class Series {

  private static final int SECONDS_PER_MINUTE = 60;

  /** NaN where nothing is known. */
  private final float[] seconds = new float[ConsoleLimits.SECONDS_KEPT];

  private final float[] minutes = new float[ConsoleLimits.MINUTES_KEPT];

  /** Since 1970, of the latest figure. */
  private long latestSecond;

  private double sum;
  private int count;

  Series(long second) {
    Arrays.fill(seconds, Float.NaN);
    Arrays.fill(minutes, Float.NaN);
    latestSecond = second;
  }

  /**
   * Takes the figure of a second; several of one second count as the latest.
   *
   * @param figure NaN if it is not known
   */
  void add(long second, double figure) {
    long minute = second / SECONDS_PER_MINUTE;
    long latestMinute = latestSecond / SECONDS_PER_MINUTE;
    forget(seconds, latestSecond, second);
    forget(minutes, latestMinute, minute);
    if (minute > latestMinute) {
      sum = 0;
      count = 0;
    }
    latestSecond = Math.max(latestSecond, second);
    seconds[Math.floorMod(second, seconds.length)] = (float) figure;
    if (!Double.isNaN(figure)) {
      sum += figure;
      count++;
      minutes[Math.floorMod(minute, minutes.length)] = (float) (sum / count);
    }
  }

  /** What lies between two places has no figures, and what stood there is over. */
  private static void forget(float[] ring, long latest, long now) {
    for (long next = Math.max(latest, now - ring.length) + 1; next <= now; next++) {
      ring[Math.floorMod(next, ring.length)] = Float.NaN;
    }
  }

  /** Whether even the day's chart shows nothing of it at a second. */
  boolean isOver(long second) {
    return second / SECONDS_PER_MINUTE - latestSecond / SECONDS_PER_MINUTE >= minutes.length;
  }

  /** The hour up to a second, the latest last; NaN where nothing is known. */
  float[] hour(long endSecond) {
    return upTo(seconds, endSecond, latestSecond);
  }

  /** The day up to a second, by minutes. */
  float[] day(long endSecond) {
    return upTo(minutes, endSecond / SECONDS_PER_MINUTE, latestSecond / SECONDS_PER_MINUTE);
  }

  private static float[] upTo(float[] ring, long end, long latest) {
    float[] figures = new float[ring.length];
    for (int i = 0; i < ring.length; i++) {
      long place = end - ring.length + 1 + i;
      boolean isKept = place <= latest && place > latest - ring.length;
      figures[i] = isKept ? ring[Math.floorMod(place, ring.length)] : Float.NaN;
    }
    return figures;
  }
}
