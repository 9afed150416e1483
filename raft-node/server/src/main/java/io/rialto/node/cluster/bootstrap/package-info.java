/**
 * When a node on an empty directory may take part.
 *
 * <p>Such a node is new, or has lost what it had acknowledged, and cannot tell which. A majority
 * that has forgotten would elect a leader and answer as if nothing had ever been. So the node asks
 * the others before it starts its engine, and says whom it waits for.
 *
 * <p>Knows neither the engine nor trading: it speaks with other nodes as any client does.
 *
 * <p>It also obtains the node's vote floor (docs/concepts/vote-floor.md).
 */
package io.rialto.node.cluster.bootstrap;
