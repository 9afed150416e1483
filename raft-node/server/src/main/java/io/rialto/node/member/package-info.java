/**
 * Who belongs to the cluster and at which addresses, as this node knows it.
 *
 * <p>It changes no membership: {@code cluster.join} and {@code cluster.move} ask for that, and
 * {@code raft.membership} does it.
 */
package io.rialto.node.member;
