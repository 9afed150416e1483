package io.rialto.node.store;

/**
 * What RocksDB says of one open database.
 *
 * @param slowedWrites how often it began to hold writes back, since it was opened
 * @param stoppedWrites how often it stopped them altogether
 * @param compactionBytesDue what compactions have to rewrite until the files are in order; it slows
 *     writes when there is too much
 * @param blockCacheBytes memory outside the heap for blocks of files
 * @param memtableBytes memory outside the heap for rows that are in no file yet
 * @param auditBytesWritten keys and values of the audit and access logs, since it was opened
 */
public record StoreFigures(
    long slowedWrites,
    long stoppedWrites,
    long compactionBytesDue,
    long blockCacheBytes,
    long memtableBytes,
    long auditBytesWritten) {}
