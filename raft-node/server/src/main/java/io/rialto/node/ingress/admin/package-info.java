/**
 * The services for operators and for joining nodes: status, leadership transfer, snapshots,
 * upgrades, backups and membership.
 *
 * <p>These calls are never forwarded: each is about the node that receives it.
 */
package io.rialto.node.ingress.admin;
