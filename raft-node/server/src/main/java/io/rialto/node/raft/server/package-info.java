/**
 * Runs a state machine on Ratis. {@link io.rialto.node.raft.server.RaftNode} connects the other
 * packages of {@code raft}: applying, snapshots, elections and membership.
 *
 * <p>The packages below it must not import it.
 */
package io.rialto.node.raft.server;
