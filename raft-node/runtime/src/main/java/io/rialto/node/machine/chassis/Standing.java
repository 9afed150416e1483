package io.rialto.node.machine.chassis;

/**
 * Where the state machine stands between two entries.
 *
 * @param clusterLife the id of the cluster incarnation
 * @param rowForm the storage format
 * @param codeDigest of the jar in force; empty if the rows hold none
 * @param accessIndex no later entry has changed a user, a login or who may come in
 * @param replyIndexBytes about the heap that this replica needs to find the sessions' replies
 * @param requestRetentionMillis for how long callers' own request ids last; 0 before format 11
 */
public record Standing(
    AppliedMark applied,
    long clusterLife,
    int rowForm,
    MachineMark machine,
    String codeDigest,
    long accessIndex,
    Machine.Status status,
    LogClock clock,
    long replyIndexBytes,
    long requestRetentionMillis) {

  /** See {@link LogClock}. */
  public long steadyMillis() {
    return clock.steadyMillis(applied.logTimeMillis());
  }

  /** Whether the format must be raised before clients are served. An empty state has none yet. */
  public boolean isOutdated() {
    return applied.index() > 0 && rowForm < Chassis.OLDEST_SERVED_FORM;
  }

  public boolean has(Feature feature) {
    return feature.isIn(rowForm);
  }
}
