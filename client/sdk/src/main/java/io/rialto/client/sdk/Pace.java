package io.rialto.client.sdk;

import java.util.random.RandomGenerator;

/**
 * How long the client waits for what, in milliseconds.
 *
 * @param dial for a node to take a new stream, before the next node is tried
 * @param silence without any reply while commands are unanswered, before the node is asked whether
 *     it lives
 * @param probe for that question's answer; a paused leader is thus left after {@code silence +
 *     probe}
 * @param silenceMax without any reply, before a stream is given up though its node lives
 * @param attempt for the reply of one unary attempt, before another node is asked
 * @param resend for the reply of one command on a stream that is otherwise alive, before it is sent
 *     again
 * @param attemptMax in place of those three at a node with a {@link LeaderStability stable leader}
 * @param pauseMin least pause between attempts while there is no leader, but for the first ones
 * @param pauseMax greatest pause between attempts while there is no leader
 * @param backoffMax greatest pause between attempts of what keeps failing
 * @param shunned how long a leader hint is passed over after its node could not be reached
 * @param random the source of jitter; used from any thread
 */
record Pace(
    long dial,
    long silence,
    long probe,
    long silenceMax,
    long attempt,
    long resend,
    long attemptMax,
    long pauseMin,
    long pauseMax,
    long backoffMax,
    long shunned,
    RandomGenerator random) {

  private static final int HALVINGS = 2;

  private static final long RETRY_AFTER_GROWN_MAX = 4_000;

  /** How much later than planned a timer may run. */
  private static final long TIMER_SLACK = 100;

  static Pace standard(RandomGenerator random) {
    return new Pace(1_000, 2_000, 1_000, 10_000, 5_000, 15_000, 30_000, 40, 80, 500, 500, random);
  }

  /**
   * A pause while there is no leader, in milliseconds. The first ones are shorter, by {@link
   * #HALVINGS} halvings: a leader that died has a successor soon, one that cannot be reached has
   * not.
   *
   * @param round how many such pauses there were in a row
   */
  long pause(int round) {
    int halvings = Math.max(0, HALVINGS - round);
    return random.nextLong(pauseMin >> halvings, (pauseMax >> halvings) + 1);
  }

  /**
   * A pause that doubles with each failure in a row, from the shortest pause to {@code backoffMax},
   * with jitter.
   */
  long backoff(int failuresInARow) {
    long doubled = pauseMin << Math.min(10, Math.max(0, failuresInARow - 1));
    return jittered(Math.min(backoffMax, doubled));
  }

  /**
   * The pause after a node has named one. It doubles with each such refusal in a row, which bounds
   * the attempts of a long wait, but leaves time for a last attempt.
   *
   * @param millisLeft for how much longer an attempt may begin
   */
  long retryAfter(long asked, int refusalsInARow, long millisLeft) {
    long doubled = asked << Math.min(12, refusalsInARow - 1);
    long grown = jittered(Math.max(asked, Math.min(RETRY_AFTER_GROWN_MAX, doubled)));
    long latest = millisLeft - TIMER_SLACK;
    return latest >= asked ? Math.min(grown, latest) : grown;
  }

  /**
   * The last part of a call's time, in which it does not try again after a refusal: without a reply
   * by the deadline, it would end as unknown instead of as a retry.
   */
  long reserve(long callMillis) {
    return Math.min(attempt, callMillis / 4);
  }

  /**
   * What a node asked for, a quarter more at most, so that those sent away together do not return
   * together.
   */
  long jittered(long millis) {
    return millis + random.nextLong(millis / 4 + 1);
  }
}
