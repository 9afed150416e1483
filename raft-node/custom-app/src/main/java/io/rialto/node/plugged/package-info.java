/**
 * Puts a service out of somebody's jar on the chassis: reads its messages, gives it rows of its
 * own, takes back what a rejected command wrote, and writes its audit log. It must know no
 * connection and no engine, and nothing that it writes may differ between two nodes.
 *
 * <p>Only {@code CustomApplication} and the classes that serve clients for it, {@code
 * PluggedAdapter} and {@code NoAccounts}, may import {@code raft}, {@code sequencer} or {@code
 * ingress}.
 */
package io.rialto.node.plugged;
