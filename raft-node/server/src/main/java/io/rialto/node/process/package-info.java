/**
 * How a node's process ends, with which exit code and reason, and its background threads.
 *
 * <p>Neither the state machine nor the store may import it.
 */
package io.rialto.node.process;
