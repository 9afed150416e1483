package io.rialto.client.sdk;

/** Where a client sends reads, watches and dumps. Each consistency level keeps its guarantee. */
public enum ReadPreference {
  /** To the voters. */
  VOTERS,

  /**
   * In turn to the cluster's ready read replicas, which the client discovers. Without a ready
   * replica the voters answer.
   */
  READ_REPLICAS
}
