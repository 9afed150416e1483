package io.rialto.node.machine.chassis;

/**
 * The entry that is being applied, as a machine meets it.
 *
 * @param version of the machine's own rows
 * @param audit takes the entry's events
 */
public record Step(Moment moment, int version, AuditBlock.Writer audit) {}
