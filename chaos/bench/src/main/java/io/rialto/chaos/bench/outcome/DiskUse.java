package io.rialto.chaos.bench.outcome;

/**
 * What a node's directory takes on the disk.
 *
 * @param bytes all files; one that has several names (snapshots share files with the live state)
 *     counts once
 * @param logBytes of which the Raft log
 */
public record DiskUse(long bytes, long logBytes) {}
