/**
 * Who may call which route, how large a request may be, and how many may be in flight. A route
 * without a row is denied. Nothing here parses a body or knows what a route does.
 */
package io.rialto.client.console.policy;
