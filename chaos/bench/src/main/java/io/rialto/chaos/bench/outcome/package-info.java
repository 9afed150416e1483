/** What a benchmark has measured. Values only: nothing here starts or measures anything. */
package io.rialto.chaos.bench.outcome;
