/**
 * Regenerates the measured figures of docs/performance.md. Each part runs benchmarks in new JVMs
 * and stores their raw results; tables and charts are rendered from those files alone.
 */
package io.rialto.chaos.experiments.figures;
