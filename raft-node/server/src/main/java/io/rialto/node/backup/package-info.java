/**
 * Takes backups of a running cluster into a folder, and makes a new cluster of one: a program of
 * its own, which speaks with nodes as any client does and applies the log as they do.
 *
 * <p>Files in the folder never change; what is not needed any more is deleted.
 */
package io.rialto.node.backup;
