package io.rialto.node.raft.apply;

import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.raft.jars.TakeoverGate;
import io.rialto.node.statemachine.HostedMachine;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What a replica applies its entries with.
 *
 * @param gate present for a custom state machine
 * @param received what the state machine gets of an entry: the same, but in tests that corrupt a
 *     replica
 * @param upkeep counts the applied entries towards the next flush and snapshot
 */
public record ApplySettings(
    HostedMachine blueprint,
    Optional<TakeoverGate> gate,
    UnaryOperator<Entry> received,
    Upkeep upkeep) {}
