/**
 * Reads a replica while no node runs on it: its checkpoints, its log, and the state after an entry.
 * Recovery and inspection build on this.
 *
 * <p>Never writes to the replica, which may be the only copy. RocksDB opens it through a scratch
 * directory. Damage is reported and worked around where another checkpoint allows that.
 *
 * <p>The server imports it only to check a new jar before the node starts.
 */
package io.rialto.node.offline;
