/**
 * The leader's quote desk: asks the quote proxies for prices and checks what they sign.
 *
 * <p>Bounded, one request a symbol, never blocking its caller. A quote that leaves here has a good
 * signature, the symbol that was asked for and a time that makes sense; it becomes a price only
 * when it is in the log.
 *
 * <p>The signature stays in the log, but followers do not verify it again. The desk retries a
 * lookup for 10 s. If it then fails for a reason that concerns all symbols, such as a proxy that is
 * down, the leader sends back all of that user's waiting commands that lack a price. Those 10 s
 * begin when a command has its turn, so in the middle of a basket an outage can hold a user's
 * commands for about 20 s.
 *
 * <p>An open order or an armed trigger needs prices even when no command asks, so the leader
 * refreshes its symbol within 3.5 s after the quote has expired. Refreshes yield to commands. At
 * the legacy server's mean delay, their share of the desk keeps about 4,000 symbols fresh, and
 * beyond that symbols take turns.
 *
 * <p>A quote's age is log time minus the proxy's timestamp. If the proxy's clock is 10 s behind,
 * each quote arrives 10 s old and lasts only 50 s. From 5 s of difference the leader warns, and
 * from 60 s it refuses the quote and tries the next proxy.
 */
package io.rialto.node.trading.quotes;
