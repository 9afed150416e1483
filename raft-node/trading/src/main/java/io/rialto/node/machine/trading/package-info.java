/**
 * The trading machine: every one of the trading rules. It must know no session, log-in or hash.
 *
 * <p>To read it: {@code TradingMachine} is what the chassis calls, {@code TradingRules} with {@code
 * PendingRules} and {@code StandingRules} says what each command does, and {@code Account} is what
 * they do it to. {@code TriggerBook}, {@code ExpiryQueue} and {@code QuoteBoard} keep in order what
 * must be found by more than its key, {@code Trail} gathers audit events, {@code AccountReader}
 * answers queries.
 */
package io.rialto.node.machine.trading;
