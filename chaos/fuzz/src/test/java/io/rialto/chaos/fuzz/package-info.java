/**
 * Runs the fuzz targets, on their seeds or under Jazzer (chaos/fuzz/README.md). Each target is in
 * the package of its parser, so that no parser has to be public. Nothing here imports Jazzer: the
 * ordinary build must not need it.
 */
package io.rialto.chaos.fuzz;
