/**
 * The state as tables of keys and values: how rows are encoded, read and changed.
 *
 * <p>Knows neither what rows mean nor where they are stored.
 */
package io.rialto.node.machine.rows;
