/**
 * The steps of a node's start and stop, which {@code Node} takes in order: claim and check the data
 * directory, wait until it is safe to take part, report health, and hand leadership over.
 *
 * <p>Only {@code Node} and the node's program import it.
 */
package io.rialto.node.lifecycle;
