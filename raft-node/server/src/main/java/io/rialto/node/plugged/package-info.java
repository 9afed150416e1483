/**
 * Puts a service out of somebody's jar on the chassis: reads its messages, gives it rows of its
 * own, takes back what a rejected command wrote, and writes its audit log. It must know no
 * connection and no engine, and nothing that it writes may differ between two nodes.
 *
 * <p>Must not import {@code raft}, {@code sequencer} or {@code ingress}.
 */
package io.rialto.node.plugged;
