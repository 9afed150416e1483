/**
 * The replicated state machine as the rest of a node sees it: {@link
 * io.rialto.node.raft.ReplicatedMachine}, its views, its leadership and its failures. {@code
 * raft.server} implements it on Ratis, and the simulation without.
 *
 * <p>This package and those below it hold no replicated state of their own and know no rule.
 * Anything unexpected halts the process: a node that halts is brought back by its supervisor, a
 * node that guesses diverges.
 *
 * <p>Must not import {@code sequencer}, {@code application} or {@code ingress}.
 */
package io.rialto.node.raft;
