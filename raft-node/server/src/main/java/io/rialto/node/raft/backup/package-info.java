/**
 * The node's side of backups: retains log files until a backup has them, hands out a checkpoint and
 * the log, and replays both away from any node.
 *
 * <p>The program that takes and restores backups is {@code io.rialto.node.backup}. Nothing here
 * changes the state of a running node.
 */
package io.rialto.node.raft.backup;
