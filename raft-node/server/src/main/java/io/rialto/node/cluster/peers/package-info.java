/**
 * What nodes tell each other beside Raft: clocks, progress, state hashes and the loss of a leader,
 * and the connections for it.
 *
 * <p>These calls have connections of their own, so they never wait behind those of clients.
 */
package io.rialto.node.cluster.peers;
