/**
 * How a node makes and accepts gRPC connections: TLS, the cluster incarnation in a header, and what
 * a failure means.
 *
 * <p>Knows no service.
 */
package io.rialto.node.transport;
