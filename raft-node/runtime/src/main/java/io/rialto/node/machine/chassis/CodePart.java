package io.rialto.node.machine.chassis;

/**
 * A part of a jar, in a log entry. Parts come in order, from offset 0 on.
 *
 * @param digest of the whole jar
 * @param isLast whether the jar is complete: it then runs from this entry on
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record CodePart(String digest, int offset, byte[] bytes, boolean isLast) {}
