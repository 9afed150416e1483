/**
 * Begins a new life of a cluster, offline, from the best disk that is left of one whose majority is
 * lost for good.
 *
 * <p>Changes nothing on the disks that it reads, and starts no node.
 */
package io.rialto.node.recovery;
