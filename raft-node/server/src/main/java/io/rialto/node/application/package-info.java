/**
 * All that a state machine provides to a node. The server knows trading and custom state machines
 * only as an {@link io.rialto.node.application.Application}.
 *
 * <p>Nothing here changes state; commands do that through the log. Raft, storage and the sequencer
 * must not import this package.
 */
package io.rialto.node.application;
