/**
 * What Raft, storage and the offline tools know of a state machine.
 *
 * <p>Knows neither trading nor custom state machines.
 */
package io.rialto.node.statemachine;
