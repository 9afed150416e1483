/**
 * The vote floor, which keeps a node that may have lost acknowledged entries from helping to elect
 * a leader that lacks them. docs/concepts/vote-floor.md says why that is safe.
 *
 * <p>It must not decide whether an empty node may start, repair the log, or cast a vote. It says
 * what the node may have lost, and the patched Ratis enforces that. So the mechanism spans several
 * packages. Read it in this order:
 *
 * <ol>
 *   <li>{@code io.rialto.node.lifecycle.Admission} gets a starting node into its cluster.
 *   <li>{@code io.rialto.node.cluster.bootstrap.Bootstrap} holds a node without a log back until
 *       all members are empty, or until it has a floor.
 *   <li>{@code Barrier}, beside it, is an entry that the others have committed meanwhile, and so
 *       bounds all that the node ever acknowledged.
 *   <li>{@link VoteFloor} keeps the floor of an empty start or a lost tail until the log reaches
 *       it.
 *   <li>{@code ElectionPatches}, in the module {@code raft-node/ratis}, enforces it in elections.
 *   <li>{@link FloorGossip} tells the other nodes, which stops a node that returns to an older
 *       directory.
 * </ol>
 *
 * <p>The other classes keep small files beside the log: {@link FloorMark} the node's own floor,
 * {@link KnownFloors} those that were announced, {@link LogEnd} how far the log was fsynced, and
 * {@link ChangeRecords} the membership changes that a lost tail may have held. {@code RaftSafety},
 * in the parent package, opens the floor at startup and hands it to Ratis.
 */
package io.rialto.node.raft.ratis.floor;
