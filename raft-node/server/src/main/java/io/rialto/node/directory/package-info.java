/**
 * The small files of a data directory, which say whose it is and what has happened to it, and the
 * watch on its free space. {@link io.rialto.node.directory.DataFile} lists every file.
 *
 * <p>The log belongs to {@code raft} and the database to {@code store}; this package reads neither.
 */
package io.rialto.node.directory;
