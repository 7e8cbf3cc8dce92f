package dev.millrace.streams.disk;

import static java.util.Objects.requireNonNull;

import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the format of the Bloom filters in the new files of one database. A look-up asks a filter for each sorted run, and takes 40% less time
 * with whole filters than with partitioned ones. But a whole filter that the cache has dropped is read again in full. So filters are whole while
 * those of all databases fit into the cache.
 */
final class Filters implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Filters.class);

    private final RocksDB database;
    private final RocksOptions shared;
    private long bytes;
    private boolean whole;

    /** The database must have been opened with {@link RocksOptions#partitionedFilters}. */
    Filters(RocksDB database, RocksOptions shared) {
        this.database = database;
        this.shared = shared;
    }

    /** Reports the present size of the filters to the shared options. */
    void account() throws RocksDBException {
        long present = Long.parseLong(requireNonNull(
                database.getMapProperty("rocksdb.aggregated-table-properties").get("filter_size")));
        shared.addFilterBytes(present - bytes);
        bytes = present;
    }

    /** Sets the format for flushes and compactions, and returns the options for an external file. */
    Options choose() throws RocksDBException {
        if (whole != shared.filtersFit()) {
            whole = !whole;
            // Pinned blocks need no look-up in the cache, but it can't drop them.
            setTableFormat("{partition_filters=" + !whole + ";pin_l0_filter_and_index_blocks_in_cache=" + whole + "}");
        }
        return whole ? shared.wholeFilters : shared.partitionedFilters;
    }

    @Override
    public void close() {
        shared.addFilterBytes(-bytes);
        bytes = 0;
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
