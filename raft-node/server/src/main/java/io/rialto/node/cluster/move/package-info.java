/**
 * Both sides of a move: the member that starts at a new address, and the leader that records it.
 * {@link io.rialto.node.cluster.move.MovedStart} lists the states.
 *
 * <p>A move never changes the Raft configuration.
 */
package io.rialto.node.cluster.move;
