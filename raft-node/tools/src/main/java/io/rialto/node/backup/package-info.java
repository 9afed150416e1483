/**
 * Takes backups of a running cluster into a folder, and makes a new cluster of one: a program of
 * its own, which speaks with nodes as any client does and applies the log as they do.
 *
 * <p>Intact files in the folder never change. It deletes only what a record shows to be its own.
 */
package io.rialto.node.backup;
