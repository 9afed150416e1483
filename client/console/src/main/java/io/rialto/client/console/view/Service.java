package io.rialto.client.console.view;

import io.rialto.proto.cluster.ServiceFigures;
import io.rialto.proto.cluster.SuccessionFigures;
import io.rialto.proto.shape.AnswerTimes;

/**
 * What the nodes have answered together between their two latest answers to the console.
 *
 * @param commandsPerSecond sessions opened and outcomes resolved among them
 * @param halfMillis half of them were answered within; NaN if there was none
 * @param mostMillis 99 of 100 were answered within; NaN if there was none
 * @param successionMillis from the loss of the leader before until the present one was ready; null
 *     if nobody was lost, as after a start
 */
record Service(
    double commandsPerSecond, double halfMillis, double mostMillis, Long successionMillis) {

  private static final double MILLIS_PER_SECOND = 1_000;
  private static final double MICROS_PER_MILLI = 1_000;
  private static final double HALF = 0.5;
  private static final double MOST = 0.99;

  static Service of(ClusterView cluster) {
    double perSecond = 0;
    long[] byTime = new long[AnswerTimes.CLASSES];
    for (NodeView node : cluster.nodes()) {
      long millis = node.latest().getUptimeMillis() - node.before().getUptimeMillis();
      if (node.answers() && millis > 0) {
        ServiceFigures now = node.latest().getService();
        ServiceFigures before = node.before().getService();
        perSecond += (now.getAnswered() - before.getAnswered()) * MILLIS_PER_SECOND / millis;
        for (int i = 0; i < now.getAnswersByTimeCount(); i++) {
          long earlier = i < before.getAnswersByTimeCount() ? before.getAnswersByTime(i) : 0;
          byTime[i] += now.getAnswersByTime(i) - earlier;
        }
      }
    }
    return new Service(
        perSecond,
        AnswerTimes.micros(byTime, HALF) / MICROS_PER_MILLI,
        AnswerTimes.micros(byTime, MOST) / MICROS_PER_MILLI,
        cluster.leader().map(Service::successionMillis).orElse(null));
  }

  /** How long a leader took after the one before was lost; null if nobody was. */
  static Long successionMillis(NodeView leader) {
    SuccessionFigures succession = leader.latest().getSuccession();
    boolean isMeasured = succession.getLostMillis() > 0 && succession.getReadyMillis() > 0;
    return isMeasured ? succession.getReadyMillis() - succession.getLostMillis() : null;
  }
}
