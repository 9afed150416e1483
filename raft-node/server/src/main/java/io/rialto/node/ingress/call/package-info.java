/**
 * What every call at the public port shares: its policy, its slot, the bounds of its replies, and
 * the one place that turns a failure into a gRPC status.
 *
 * <p>Imports no other package of {@code ingress}.
 */
package io.rialto.node.ingress.call;
