/** Starts whole nodes on every kind of data directory, with every kind of command line. */
package io.rialto.node.starts;
