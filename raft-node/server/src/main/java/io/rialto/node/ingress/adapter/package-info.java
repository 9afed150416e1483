/**
 * What the public services do differently for trading and for a custom state machine: which
 * commands are valid, and how queries, audit dumps and changes are answered.
 *
 * <p>Nothing here changes state; commands do that through the log.
 */
package io.rialto.node.ingress.adapter;
