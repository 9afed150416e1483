package io.rialto.chaos.cluster;

import java.time.Duration;

/** Bounds of faulty networks and containers. */
final class ChaosClusterLimits {

  /** The longest that a way between two nodes may be made: beyond it, cut it. */
  static final Duration DELAY_MAX = Duration.ofSeconds(60);

  /** What one direction of a connection over a link holds back; then its sender has to wait. */
  static final int LINK_BYTES_UNDER_WAY_MAX = 4 << 20;

  static final int LINK_READ_BYTES = 64 << 10;

  /** Connections over all links of a cluster; further ones are refused. */
  static final int LINK_CONNECTIONS_MAX = 1024;

  /** How long a network may take to do what it is told. */
  static final Duration NETWORK_ORDER_MAX = Duration.ofSeconds(10);

  /** How long a network of namespaces may take to be made, or to be taken away. */
  static final Duration NETWORK_BUILD_MAX = Duration.ofSeconds(60);

  /** How long the image on which the programs' is built may take to come from a registry. */
  static final Duration PULL_MAX = Duration.ofMinutes(5);

  /** An image of programs that are no longer built is deleted once it is as old as this. */
  static final Duration IMAGE_AGE_MAX = Duration.ofDays(1);

  /** How often an address range is chosen anew that somebody else took meanwhile. */
  static final int SUBNET_ATTEMPTS_MAX = 10;

  private ChaosClusterLimits() {}
}
