/**
 * Lets a follower take any call, by passing it on to the leader with backpressure in both
 * directions.
 *
 * <p>A call is forwarded at most once, and the leader authenticates it.
 */
package io.rialto.node.ingress.forwarding;
