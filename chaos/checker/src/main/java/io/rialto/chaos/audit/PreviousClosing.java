package io.rialto.chaos.audit;

import java.util.Map;

/**
 * What is known of the closing before another.
 *
 * @param valuedMillis by when it had been valued, at the latest
 * @param cents its prices after all corrections, by stock
 */
public record PreviousClosing(long valuedMillis, Map<String, Long> cents) {}
