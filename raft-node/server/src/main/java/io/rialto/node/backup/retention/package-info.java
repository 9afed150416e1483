/**
 * Retains log files until a backup has them, and records how far each backup has come.
 *
 * <p>Raft asks it before it purges the log, so it must not import the rest of backups.
 */
package io.rialto.node.backup.retention;
