/**
 * A node's clocks, and the limits of their skew.
 *
 * <p>Rules never read them: they see the log time that the sequencer stamps on an entry.
 */
package io.rialto.node.clock;
