/**
 * Decides which jar of a custom state machine may apply an entry where the log cannot say it: at an
 * entry that halts the jar in force. It must never let two members apply one entry with different
 * jars.
 */
package io.rialto.node.raft.jars;
