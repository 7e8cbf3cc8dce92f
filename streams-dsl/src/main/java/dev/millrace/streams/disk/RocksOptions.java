package dev.millrace.streams.disk;

import dev.millrace.streams.errors.StreamsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.utils.Utils;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompactionOptionsUniversal;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.WriteBufferManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The options that the RocksDB databases of an instance share, with one cache for blocks, indexes, filters and write buffers. */
final class RocksOptions implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RocksOptions.class);
    private static final int FILTER_BITS_PER_KEY = 10;
    private static final int CACHE_SHARD_BITS = 2;
    /** In a smaller cache, a few whole filters would fill a shard. */
    private static final long SHARDED_CACHE_BYTES_MIN = 64 * 1024 * 1024;

    private static final double INDEX_SHARE = 0.5;
    private static final long ARENA_BLOCK_BYTES = 256 * 1024;
    private static final long MANIFEST_BYTES_MAX = 1024 * 1024;

    // Checkpoints make many small files. With RocksDB's defaults, each few of them cause the rewrite of a large one.
    // More runs spare the files of a restoration, and cost little: a look-up skips a run by its filter.
    private static final int SORTED_RUNS_MAX = 12;
    private static final int MERGED_SIZE_PERCENT = 50;

    /** RocksDB counts all runs but the oldest as garbage, which those of a restoration are not. Merging by size limits the real garbage. */
    private static final int SIZE_AMPLIFICATION_PERCENT_MAX = 100 * SORTED_RUNS_MAX;

    final Options partitionedFilters;
    final Options wholeFilters;
    private final long metadataBytesMax;
    private final AtomicLong filterBytes = new AtomicLong();
    private final AtomicLong indexBytes = new AtomicLong();
    private final LRUCache cache;
    private final WriteBufferManager writeBuffers;
    private final BloomFilter filter;

    RocksOptions(long memoryBytes) {
        loadLibrary();
        cache = new LRUCache(
                memoryBytes, memoryBytes < SHARDED_CACHE_BYTES_MIN ? 0 : CACHE_SHARD_BITS, false, INDEX_SHARE);
        writeBuffers = new WriteBufferManager(memoryBytes / 2, cache);
        filter = new BloomFilter(FILTER_BITS_PER_KEY);
        metadataBytesMax = memoryBytes / 3;
        partitionedFilters = options(true);
        wholeFilters = options(false);
    }

    private Options options(boolean partitionsFilters) {
        // Partitioned indexes and filters load in small blocks, so a table may outgrow the cache.
        var format = new BlockBasedTableConfig()
                .setBlockCache(cache)
                .setFilterPolicy(filter)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(partitionsFilters)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinTopLevelIndexAndFilter(true);
        var options = new Options()
                .setCreateIfMissing(true)
                .setTableFormatConfig(format)
                .setWriteBufferManager(writeBuffers)
                .setArenaBlockSize(ARENA_BLOCK_BYTES)
                .setMaxWriteBufferNumber(3)
                .setCompactionStyle(CompactionStyle.UNIVERSAL)
                .setLevel0FileNumCompactionTrigger(SORTED_RUNS_MAX)
                .setLevel0SlowdownWritesTrigger(2 * SORTED_RUNS_MAX)
                .setLevel0StopWritesTrigger(3 * SORTED_RUNS_MAX)
                .setCompressionType(CompressionType.NO_COMPRESSION)
                .setMaxBackgroundJobs(Math.max(2, Runtime.getRuntime().availableProcessors()))
                .setMaxFileOpeningThreads(1)
                .setMaxManifestFileSize(MANIFEST_BYTES_MAX)
                .setAllowFAllocate(false)
                .setInfoLogLevel(InfoLogLevel.ERROR_LEVEL)
                .setKeepLogFileNum(2)
                .setStatsDumpPeriodSec(0);
        try (var compaction = new CompactionOptionsUniversal()) {
            options.setCompactionOptionsUniversal(compaction
                    .setSizeRatio(MERGED_SIZE_PERCENT)
                    .setMaxSizeAmplificationPercent(SIZE_AMPLIFICATION_PERCENT_MAX));
        }
        return options;
    }

    void addMetadataBytes(long filterDifference, long indexDifference) {
        filterBytes.addAndGet(filterDifference);
        indexBytes.addAndGet(indexDifference);
    }

    /** Returns whether the cache can hold the filters of all open databases, with room for indexes and write buffers. */
    boolean filtersFit() {
        return filterBytes.get() <= metadataBytesMax;
    }

    boolean filtersAndIndexesFit() {
        return filterBytes.get() + indexBytes.get() <= metadataBytesMax;
    }

    /** Unpacks and loads the native library, once per JVM. */
    static synchronized void loadLibrary() {
        if (RocksDB.rocksdbVersion() != null) {
            return;
        }
        try {
            unpackAndLoad();
        } catch (IOException | RuntimeException | UnsatisfiedLinkError e) {
            throw new StreamsException(
                    "RocksDB's native library can't be loaded (" + e
                            + "): set the environment variable ROCKSDB_SHAREDLIB_DIR to a folder that allows writing and executing.",
                    e);
        }
        RocksDB.loadLibrary();
    }

    /** Deletes the file once it is loaded. RocksDB does so at the JVM's exit, which leaves a copy behind after each kill. */
    private static void unpackAndLoad() throws IOException {
        String parent = System.getenv("ROCKSDB_SHAREDLIB_DIR");
        Path folder = Files.createTempDirectory(
                Path.of(parent == null || parent.isEmpty() ? System.getProperty("java.io.tmpdir") : parent),
                "millrace-rocksdb");
        try {
            NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
        } finally {
            // Windows refuses to delete a loaded library.
            Utils.swallow(
                    LOG, Level.DEBUG, "RocksDB's library stays in " + folder, () -> Utils.delete(folder.toFile()));
        }
    }

    @Override
    public void close() {
        partitionedFilters.close();
        wholeFilters.close();
        filter.close();
        writeBuffers.close();
        cache.close();
    }
}
