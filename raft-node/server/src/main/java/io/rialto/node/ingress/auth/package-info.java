/**
 * Authentication: finds out who makes a call.
 *
 * <p>An unauthorized call is refused before the node queues anything, hashes a password, looks up a
 * quote or writes to the log. There is one exception. A node on an empty directory sends a read
 * without a login to learn whether the cluster has a quorum. The refusal must prove that it has, so
 * the leader commits a barrier entry first. All callers without a node's certificate share one such
 * entry a second.
 *
 * <p>Every cluster begins with authentication disabled, so a node that replays its log can pass
 * through states in which anyone was an administrator. It trusts none of them until it has caught
 * up with a leader. So that a cluster without authentication stays readable without a leader, a
 * node whose own log never enables it still serves stale reads, dumps and watches.
 */
package io.rialto.node.ingress.auth;
