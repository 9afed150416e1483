/**
 * What any node knows of the market beside its log: the names of companies, and the past prices
 * that a quote proxy has.
 *
 * <p>It is all for display, and kept in memory. Nothing here may cause a lookup, use the quote
 * desk's thread or connections, or make a caller's thread wait for a proxy. Trading's queries
 * decide what of it may be shown.
 */
package io.rialto.node.trading.market;
