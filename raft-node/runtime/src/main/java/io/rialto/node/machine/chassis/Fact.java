package io.rialto.node.machine.chassis;

/** Something from outside that the leader has put into an entry, for the machine alone to read. */
public interface Fact {}
