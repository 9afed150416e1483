package io.rialto.client.sdk;

import io.rialto.proto.shape.RequestIds;

/** The request id of one call. */
sealed interface RequestId {

  /** Asked only while no attempt can have been applied, so the answer may still change. */
  String forFirstUse(ClusterClock clock);

  /** The caller's own; empty for a command that is idempotent by itself. */
  record Given(String id) implements RequestId {
    @Override
    public String forFirstUse(ClusterClock clock) {
      return id;
    }
  }

  /**
   * One that only this call knows. The cluster refuses it unless its date is current, which a wrong
   * clock or an outage can prevent.
   */
  final class Dated implements RequestId {
    private String id;
    private long dateMillis;

    @Override
    public String forFirstUse(ClusterClock clock) {
      long nowMillis = clock.millis();
      if (id == null
          || Math.abs(nowMillis - dateMillis) > ClientLimits.REQUEST_DATE_SKEW_MILLIS_MAX) {
        dateMillis = nowMillis;
        id = RequestIds.dated(nowMillis);
      }
      return id;
    }
  }
}
