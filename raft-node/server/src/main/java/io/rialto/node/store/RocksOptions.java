package io.rialto.node.store;

import java.util.List;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.WriteBufferManager;

/**
 * How RocksDB is tuned. The native options are added to the store's resources, which close them.
 */
final class RocksOptions {

  /**
   * Of the files of level 1, and twice that of each further level: new audit events stand behind
   * all old ones but before the index, and what a compaction rewrites is no more than the file
   * between.
   */
  private static final long FILE_BYTES = 8L << 20;

  /**
   * Flushes that are merged at once: they write the same accounts again and again, so the more of
   * them meet, the less is written to level 1.
   */
  private static final int FLUSHES_MERGED = 8;

  /**
   * What is soon written anew is not worth compressing: flushed files, and the level that they are
   * merged into. RocksDB counts from that one, which is the last of all until it holds 256 MB; what
   * is on the last level stays, and is compressed ({@link #LAST_COMPRESSION}).
   */
  private static final List<CompressionType> COMPRESSIONS =
      List.of(
          CompressionType.NO_COMPRESSION,
          CompressionType.NO_COMPRESSION,
          CompressionType.LZ4_COMPRESSION,
          CompressionType.LZ4_COMPRESSION,
          CompressionType.LZ4_COMPRESSION,
          CompressionType.LZ4_COMPRESSION,
          CompressionType.LZ4_COMPRESSION);

  private static final CompressionType LAST_COMPRESSION = CompressionType.LZ4_COMPRESSION;

  /**
   * Of the cache of blocks and of that of open files. Few threads read, so few shards do. Of as
   * many as RocksDB takes by itself each would have room for so few files that those of a shard
   * that happens to get more are opened anew, filters and all, for look after look.
   */
  private static final int CACHE_SHARD_BITS = 2;

  /** Of a memtable, for a filter that spares most looks into it for keys that it does not have. */
  private static final double MEMTABLE_FILTER_SHARE = 0.05;

  /** Of RocksDB's file LOG, which gets a warning for every write stall. */
  private static final long INFO_LOG_BYTES_MAX = 1L << 20;

  /** A cache of 1 MB: a verifier reads no block twice. */
  private static final StoreOptions VERIFYING = new StoreOptions(1L << 20, 1L << 20, 1, 1);

  private final StoreOptions options;
  private final NativeResources resources;
  private final LRUCache blockCache;

  RocksOptions(StoreOptions options, NativeResources resources) {
    this.options = options;
    this.resources = resources;
    blockCache = resources.add(new LRUCache(options.blockCacheBytes(), CACHE_SHARD_BITS));
  }

  /**
   * For reading one table. RocksDB checks the partitions of a filter only while it opens a table
   * with the filter's policy, and only those that are not cached, so the cache is a new one.
   */
  static Options forVerifying(NativeResources resources) {
    // The first object loads RocksDB's native code, which a cache would not do.
    DBOptions database = resources.add(new DBOptions());
    RocksOptions own = new RocksOptions(VERIFYING, resources);
    return resources.add(new Options(database, own.family()));
  }

  DBOptions database() {
    WriteBufferManager writeBuffers =
        resources.add(new WriteBufferManager(options.memtableBytes(), blockCache));
    Properties withoutSetter = new Properties();
    withoutSetter.setProperty(
        "max_manifest_space_amp_pct", Integer.toString(options.manifest().growthPercent()));
    return resources.add(
        DBOptions.getDBOptionsFromProps(withoutSetter)
            .setMaxManifestFileSize(options.manifest().bytes())
            .setCreateIfMissing(true)
            .setCreateMissingColumnFamilies(true)
            .setAtomicFlush(true)
            .setParanoidChecks(true)
            .setWriteBufferManager(writeBuffers)
            .setMaxBackgroundJobs(options.backgroundJobs())
            .setMaxOpenFiles(options.openFilesMax())
            .setTableCacheNumshardbits(CACHE_SHARD_BITS)
            .setMaxLogFileSize(INFO_LOG_BYTES_MAX)
            .setKeepLogFileNum(2)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL));
  }

  /**
   * Indexes and filters are cut into small blocks: as one block, a large file's filter is too big
   * for a shard of the cache, and each look at the file would read it again.
   */
  ColumnFamilyOptions family() {
    BlockBasedTableConfig tables =
        new BlockBasedTableConfig()
            .setBlockCache(blockCache)
            .setFilterPolicy(resources.add(new BloomFilter(10, false)))
            .setIndexType(IndexType.kTwoLevelIndexSearch)
            .setPartitionFilters(true)
            .setPinTopLevelIndexAndFilter(true)
            .setCacheIndexAndFilterBlocks(true)
            .setPinL0FilterAndIndexBlocksInCache(true);
    // Otherwise closing a view rewrites each young file of the last level, and a read that has met
    // damage would be followed by a compaction that does.
    Properties withoutSetter = new Properties();
    withoutSetter.setProperty("bottommost_file_compaction_delay", "3600");
    return resources.add(
        ColumnFamilyOptions.getColumnFamilyOptionsFromProps(withoutSetter)
            .setTableFormatConfig(tables)
            .setDisableAutoCompactions(!options.compacts())
            .setWriteBufferSize(options.memtableBytes() / 4)
            .setMemtablePrefixBloomSizeRatio(MEMTABLE_FILTER_SHARE)
            .setMemtableWholeKeyFiltering(true)
            .setLevel0FileNumCompactionTrigger(FLUSHES_MERGED)
            .setTargetFileSizeBase(FILE_BYTES)
            .setTargetFileSizeMultiplier(2)
            .setCompressionPerLevel(COMPRESSIONS)
            .setBottommostCompressionType(LAST_COMPRESSION));
  }
}
