/**
 * Finds out whether this node is much slower than its peers, and moves leadership away from a node
 * that is slow, stalled, damaged or out of disk space.
 *
 * <p>It only asks Ratis for an ordinary leadership transfer. Nothing here is needed for safety.
 */
package io.rialto.node.raft.fitness;
