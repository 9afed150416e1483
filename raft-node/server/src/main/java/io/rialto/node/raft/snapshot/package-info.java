/**
 * Decides when memtables are flushed and snapshots are taken, and takes them beside the apply
 * thread.
 *
 * <p>Nodes take turns, so that a quorum is never busy with snapshots at once. The files of a
 * snapshot belong to {@code io.rialto.node.store}.
 */
package io.rialto.node.raft.snapshot;
