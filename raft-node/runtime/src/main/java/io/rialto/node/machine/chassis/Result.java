package io.rialto.node.machine.chassis;

/**
 * What the machine answers to one operation.
 *
 * @param duplicate true if this is the first reply given again
 * @param shown what a command that only looks sees, made afresh also for a duplicate, if the caller
 *     of {@link Chassis#apply} asked for bodies; else null. It is no part of the state
 */
public record Result(Reply reply, boolean duplicate, Body shown) {}
