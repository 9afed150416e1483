/**
 * Both sides of a join: the node that asks to become a voter or a read replica, and the leader's
 * service that admits it. {@link io.rialto.node.cluster.join.JoinStart} lists the states.
 *
 * <p>The Raft configuration itself is changed by {@code raft.membership}.
 */
package io.rialto.node.cluster.join;
