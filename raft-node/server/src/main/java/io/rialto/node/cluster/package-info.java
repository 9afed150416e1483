/**
 * The service for operators: status, leadership transfer, snapshots and upgrades. The packages
 * below it have bootstrap, joins, moves, and what nodes tell each other.
 *
 * <p>These calls are never forwarded: each is about the node that receives it.
 */
package io.rialto.node.cluster;
