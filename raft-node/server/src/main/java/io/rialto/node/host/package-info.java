/**
 * How busy and how full the computer is that a node runs on: a console shows it, nothing in the
 * node depends on it. Imports nothing of the node.
 *
 * <p>Neither the state machine nor the store may import it.
 */
package io.rialto.node.host;
