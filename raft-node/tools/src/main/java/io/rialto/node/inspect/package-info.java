/**
 * The program behind {@code ./rialto inspect}: shows what a stopped node's data directory or a
 * backup folder holds, and how two of them differ.
 *
 * <p>Writes only to a scratch directory, and never shows a password hash.
 */
package io.rialto.node.inspect;
