package io.rialto.node.store;

/**
 * When RocksDB replaces its MANIFEST, to which it appends every flush and compaction, by a new file
 * that lists only the current tables. Every checkpoint copies and replays the whole file, so
 * RocksDB's default of 1 GiB would make snapshots larger and slower for months.
 *
 * <p>The MANIFEST rolls over when it has reached both limits. The second keeps a database whose
 * list of tables alone exceeds the first from rewriting that list at every flush.
 *
 * @param bytes the size of the file
 * @param growthPercent how much it has grown since it was written
 */
public record ManifestLimit(long bytes, int growthPercent) {
  static final ManifestLimit STANDARD = new ManifestLimit(1L << 20, 500);
}
