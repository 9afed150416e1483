/**
 * Reads of accounts, queries and audit dumps, on bounded thread pools.
 *
 * <p>A linearizable read waits for a barrier in the log, and every read sees one consistent view.
 * Nothing here runs on the apply thread or changes state.
 */
package io.rialto.node.ingress.reads;
