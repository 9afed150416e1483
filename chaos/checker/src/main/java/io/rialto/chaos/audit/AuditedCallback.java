package io.rialto.chaos.audit;

/**
 * A call of a custom state machine's {@code restored}, {@code resumed} or {@code timePassed}.
 *
 * @param sinceMillis the argument of {@code resumed}; else 0
 */
public record AuditedCallback(long logIndex, long timeMillis, String method, long sinceMillis) {}
