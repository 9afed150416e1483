/**
 * Hands a checkpoint and the log to a backup.
 *
 * <p>Nothing here changes the state of a running node.
 */
package io.rialto.node.backup.source;
