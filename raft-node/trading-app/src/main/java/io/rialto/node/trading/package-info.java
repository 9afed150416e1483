/**
 * Connects the trading state machine to a node: decodes its log entries, fetches its quotes and
 * answers its gRPC methods.
 *
 * <p>The only package of the server that imports the trading module. Holds no trading rule.
 *
 * <p>Only the start of a program may import it; a node sees it as {@code TradingApplication}.
 */
package io.rialto.node.trading;
