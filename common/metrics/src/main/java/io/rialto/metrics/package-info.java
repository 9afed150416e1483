/**
 * What a program shows to those that watch it from outside: pages over plain HTTP, one of them for
 * Prometheus. Also counts and bounds the connections of its ports. Knows no program; each brings
 * its own groups of metrics.
 */
package io.rialto.metrics;
