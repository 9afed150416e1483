/**
 * What a node shows to Prometheus: one class for each group of metrics, all of them listed in
 * {@link io.rialto.node.metrics.NodeMetrics}. They read what others count when Prometheus asks, and
 * count nothing themselves; nothing here may be called while a command is on its way.
 *
 * <p>Neither the state machine nor the store may import it.
 */
package io.rialto.node.metrics;
