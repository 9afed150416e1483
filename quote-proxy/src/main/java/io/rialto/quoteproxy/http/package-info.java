/**
 * Prices from a provider's HTTP API: the request, the check of the reply, the request budget, and
 * the provider's list of companies.
 *
 * <p>Replies, URLs and the HTTP client's exceptions can all contain the API key, and messages reach
 * logs and users. So no message here quotes any of them. The user's name is never sent.
 */
package io.rialto.quoteproxy.http;
