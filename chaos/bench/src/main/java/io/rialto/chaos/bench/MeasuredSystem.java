package io.rialto.chaos.bench;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A running cluster of Rialto or etcd, as {@link LoadPhases} sees it. */
interface MeasuredSystem {

  String CLIENT = "client";
  String LEADER = "leader";
  String FOLLOWERS = "followers";
  String QUOTES = "quotes";

  /**
   * The cluster at one moment.
   *
   * @param parts the part that each process plays, by process id
   */
  record Status(long logIndex, Map<Long, String> parts) {}

  /** Connects one target for each client of a load. */
  List<LoadTarget> targets(LoadPlan plan) throws IOException, InterruptedException;

  Status status() throws IOException, InterruptedException;

  /**
   * Judges a load that has ended.
   *
   * @param counts of all its commands, including those of the warm-up
   * @throws BenchException if the run is void
   */
  default void check(LoadCounts counts) throws BenchException {}
}
