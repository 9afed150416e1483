/**
 * The way in: the public gRPC services of a node.
 *
 * <p>Commands go to the {@link io.rialto.node.sequencer.Sequencer}. A follower passes calls on to
 * the leader. Reads wait for a barrier in the log and then read a consistent view. No gRPC thread
 * ever waits for the log, and none gives it anything to do.
 */
package io.rialto.node.ingress;
