/**
 * Default deny: one table says who may call each gRPC method, with how large a request and how many
 * calls at once, and one interceptor enforces it before a service sees the call.
 *
 * <p>The state machine checks rights again when an entry is applied, and remains the authority for
 * a user who changes while a command is in flight.
 */
package io.rialto.node.ingress.policy;
