package io.rialto.chaos.demo;

import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.ServiceFigures;
import java.util.Collection;

/**
 * What commands took in the nodes, together: the clients' own times have the waits for prices in
 * them, and those say more of the price source than of the service.
 */
record ServiceTime(long commands, long micros, long priceWaitMicros) {

  static final ServiceTime NONE = new ServiceTime(0, 0, 0);

  private static final double MICROS_PER_MILLI = 1_000;

  /**
   * Of some nodes' processes, since their start. A wait counts there as soon as it is over, a
   * command when it is answered: one that is killed in between has waited for more than it has
   * answered.
   */
  static ServiceTime of(Collection<NodeStatus> nodes) {
    ServiceTime sum = NONE;
    for (NodeStatus node : nodes) {
      ServiceFigures figures = node.getService();
      sum =
          sum.plus(
              new ServiceTime(
                  figures.getAnswered(),
                  figures.getAnswerMicros(),
                  Math.min(figures.getAnswerMicros(), figures.getPriceWaitMicros())));
    }
    return sum;
  }

  ServiceTime plus(ServiceTime other) {
    return new ServiceTime(
        commands + other.commands, micros + other.micros, priceWaitMicros + other.priceWaitMicros);
  }

  /** From a command's arrival to its answer without waits for prices, on average. */
  double serviceMillis() {
    return (micros - priceWaitMicros) / MICROS_PER_MILLI / Math.max(1, commands);
  }

  /** A command's wait for prices, its own or of one before it, on average. */
  double priceWaitMillis() {
    return priceWaitMicros / MICROS_PER_MILLI / Math.max(1, commands);
  }
}
