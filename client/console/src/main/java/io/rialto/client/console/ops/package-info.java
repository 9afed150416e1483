/** Options, limits and counters of a console. */
package io.rialto.client.console.ops;
