package dev.millrace.streams.disk;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses how the new files of one database keep their Bloom filters and indexes. A look-up asks a filter for each sorted run, and takes 40% less
 * time with whole filters than with partitioned ones. It takes another sixth less if filters and indexes are pinned, which saves their look-ups in
 * the cache. But the cache can't drop a pinned block, and reads a dropped whole filter again in full. So both are chosen only while the blocks of
 * all databases fit into the cache.
 */
final class MetadataBlocks implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MetadataBlocks.class);

    private final RocksDB database;
    private final RocksOptions shared;
    private long filterBytes;
    private long indexBytes;
    private boolean wholeFilters;
    private boolean pinnedIndexes;

    /** The database must have been opened with {@link RocksOptions#partitionedFilters}. */
    MetadataBlocks(RocksDB database, RocksOptions shared) {
        this.database = database;
        this.shared = shared;
    }

    /** Reports the present size of the blocks to the shared options. */
    void account() throws RocksDBException {
        Map<String, String> sizes = database.getMapProperty("rocksdb.aggregated-table-properties");
        report(
                Long.parseLong(requireNonNull(sizes.get("filter_size"))),
                Long.parseLong(requireNonNull(sizes.get("index_size"))));
    }

    private void report(long presentFilterBytes, long presentIndexBytes) {
        shared.addMetadataBytes(presentFilterBytes - filterBytes, presentIndexBytes - indexBytes);
        filterBytes = presentFilterBytes;
        indexBytes = presentIndexBytes;
    }

    /** Sets the format for flushes and compactions, and returns the options for an external file. */
    Options choose() throws RocksDBException {
        boolean filtersFit = shared.filtersFit();
        boolean indexesFit = filtersFit && shared.filtersAndIndexesFit();
        if (wholeFilters != filtersFit || pinnedIndexes != indexesFit) {
            wholeFilters = filtersFit;
            pinnedIndexes = indexesFit;
            setTableFormat("{partition_filters=" + !wholeFilters
                    + ";metadata_cache_options={unpartitioned_pinning=" + pinning(wholeFilters)
                    + ";partition_pinning=" + pinning(pinnedIndexes) + "}}");
        }
        return wholeFilters ? shared.wholeFilters : shared.partitionedFilters;
    }

    private static String pinning(boolean pinned) {
        return pinned ? "kAll" : "kNone";
    }

    @Override
    public void close() {
        report(0, 0);
    }

    /** RocksDB can change the table format of an open database, but its Java builder has no setter for it. */
    private void setTableFormat(String settings) throws RocksDBException {
        try {
            var change = MutableColumnFamilyOptions.class.getDeclaredConstructor(String[].class, String[].class);
            change.setAccessible(true);
            database.setOptions(
                    change.newInstance(new String[] {"block_based_table_factory"}, new String[] {settings}));
        } catch (ReflectiveOperationException e) {
            LOG.debug("This version of RocksDB keeps its partitioned filters", e);
        }
    }
}
