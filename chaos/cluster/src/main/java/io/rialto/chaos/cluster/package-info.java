/**
 * Clusters whose network can be partitioned and delayed (over TCP links, in network namespaces, in
 * containers), and the peers that benchmarks compare with.
 */
package io.rialto.chaos.cluster;
