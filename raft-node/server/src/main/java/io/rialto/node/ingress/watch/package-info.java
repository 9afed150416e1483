/**
 * The Watch call: streams what entries have changed.
 *
 * <p>All watchers share one view of the state. Nothing is queued for a slow watcher but its log
 * index, so it costs no memory.
 */
package io.rialto.node.ingress.watch;
