/** What a benchmark is asked to do. Values only: nothing here starts or measures anything. */
package io.rialto.chaos.bench.plan;
