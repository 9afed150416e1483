/**
 * The options of {@code rialto node}, and those that the public port derives from them.
 *
 * <p>They may differ between nodes, so none may decide a replicated result.
 */
package io.rialto.node.options;
