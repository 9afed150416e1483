/**
 * What goes into the log, in which order, and what callers are told of it.
 *
 * <p>Commands are checked, queued per user, given external input, batched into log entries by one
 * thread (the {@link io.rialto.node.sequencer.Sequencer}), and answered by another.
 *
 * <p>Holds no trading rule and no state that matters: whatever is lost here, a client sends again,
 * and the machine recognises it. Knows the contract's messages, and no connection.
 *
 * <p>Must not import {@code trading} or {@code plugged}.
 */
package io.rialto.node.sequencer;
