/**
 * The trading machine as a Ratis state machine: entry to machine to store, snapshots, life cycle,
 * fail-stop.
 *
 * <p>Holds no trading state of its own and knows no trading rule. Anything unexpected here halts
 * the process: a node that halts is brought back by its supervisor, a node that guesses diverges.
 *
 * <p>The only importer of Ratis, with its subpackages, which have elections and membership. Must
 * not import {@code trading}, {@code plugged}, {@code sequencer} or {@code ingress}.
 */
package io.rialto.node.raft;
