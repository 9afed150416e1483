package io.rialto.node.machine.trading;

/**
 * A symbol's newest quote as a watcher sees it.
 *
 * @param timeMillis from which its 60 seconds count
 * @param sourceTimeMillis the price source's own time of the price; 0 if it gave none
 */
public record WatchedQuote(
    String symbol, long priceCents, long timeMillis, long sourceTimeMillis) {}
