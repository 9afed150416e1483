/**
 * Applies committed entries: decodes them, runs the state machine, writes its changes to the store,
 * and compares state hashes between replicas.
 *
 * <p>One thread applies. Nothing here holds trading state or knows a trading rule, and anything
 * unexpected halts the process.
 */
package io.rialto.node.raft.apply;
