/**
 * Connects the trading state machine to a node: decodes its log entries, fetches its quotes and
 * answers its gRPC methods.
 *
 * <p>Holds no trading rule. The server sees it only as an {@code Application}.
 */
package io.rialto.node.trading;
