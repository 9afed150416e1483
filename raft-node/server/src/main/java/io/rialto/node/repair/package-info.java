/**
 * Finds and repairs damage in a node's data directory (docs/operating/repair.md).
 *
 * <p>A running node repairs only what needs no restart. Everything else happens at startup, on
 * closed files, so a repair is recovered from like any crash. Nothing is given up unless a verified
 * copy exists, and replicated results never depend on this package.
 */
package io.rialto.node.repair;
