/**
 * What is installed, tried as its users have it: in containers that hold nothing else of Rialto.
 * Needs a container engine, and the images that {@code .ci/run} makes; skipped without.
 */
package io.rialto.distribution;
