/**
 * Checks that a Raft request is meant for this node and this cluster incarnation, before Ratis sees
 * it.
 *
 * <p>Depends on Ratis' shaded gRPC, as {@code raft.ratis} does.
 */
package io.rialto.node.raft.ratis.filter;
