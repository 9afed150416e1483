/**
 * Serves the state machine's own gRPC service under its declared name. Each call is translated into
 * one of {@code Trading/Execute} or {@code Trading/Query}, and passes the same policy. So this
 * package must grant nothing and keep nothing that a repeat needs, and it knows no state machine.
 */
package io.rialto.node.ingress.methods;
