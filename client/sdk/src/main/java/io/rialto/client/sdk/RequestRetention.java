package io.rialto.client.sdk;

import io.rialto.proto.cluster.NodeStatus;

/**
 * For how long the cluster keeps request ids, as its nodes report from storage format 11 on. Any
 * thread may read it.
 */
final class RequestRetention {
  /** With the times, on both clocks, since which it has neither grown nor been absent. */
  record Report(long retentionMillis, long sinceNanos, long sinceWallMillis) {
    /** Nine tenths, which leaves room for delays and for clocks that run differently. */
    long retryMillisMax() {
      return retentionMillis / 10 * 9;
    }
  }

  private final Scheduler local;
  private volatile Report report;

  RequestRetention(Scheduler local) {
    this.local = local;
  }

  /** Null while the cluster may have an earlier format. */
  Report report() {
    return report;
  }

  /** For how long a request that is first sent now may be repeated. */
  long retryMillisMax() {
    Report known = report;
    return known == null ? ClientLimits.REQUEST_RETRY_MILLIS_MAX : known.retryMillisMax();
  }

  /** Loop thread only. A node that starts reports none; a ready one may have been restored. */
  void heard(NodeStatus status) {
    long millis = status.getRequestIdRetentionMillis();
    Report known = report;
    if (millis > 0) {
      report =
          known == null || millis > known.retentionMillis()
              ? new Report(millis, local.clock().nanoTime(), local.wallMillis())
              : new Report(millis, known.sinceNanos(), known.sinceWallMillis());
    } else if (status.getReady()) {
      report = null;
    }
  }
}
