/** Capacity planning. It must keep what was measured apart from what is forecast. */
package io.rialto.chaos.bench.capacity;
