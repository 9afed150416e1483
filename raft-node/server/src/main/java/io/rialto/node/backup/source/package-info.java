/**
 * Hands a checkpoint and the log to a backup, and replays both away from any node.
 *
 * <p>Nothing here changes the state of a running node.
 */
package io.rialto.node.backup.source;
