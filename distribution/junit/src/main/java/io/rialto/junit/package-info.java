/**
 * For the tests of programs that use Rialto: {@link io.rialto.junit.RialtoCluster} starts real
 * nodes, and kills them.
 */
package io.rialto.junit;
