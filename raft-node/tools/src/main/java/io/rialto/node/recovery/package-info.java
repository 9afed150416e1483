/**
 * Builds a new cluster, offline, from one node's disk: after a majority of the disks is lost, after
 * replicas have diverged, or up to the entry before one that halts every replica.
 *
 * <p>Changes nothing on the disks that it reads, and starts no node.
 */
package io.rialto.node.recovery;
