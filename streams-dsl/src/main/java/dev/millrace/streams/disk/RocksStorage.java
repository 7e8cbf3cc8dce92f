package dev.millrace.streams.disk;

import dev.millrace.streams.state.Checkpoint;
import dev.millrace.streams.state.Cursor;
import dev.millrace.streams.state.KeyRange;
import dev.millrace.streams.state.Row;
import dev.millrace.streams.state.TableStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.EnvOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.SstFileWriter;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Keeps a table in a RocksDB database. The changelog serves as its write-ahead log: rows and checkpoint go into one write buffer or file, which reaches
 * the disk whole or not at all. Throws {@link StorageFailure}. The caller serializes all calls, including those to cursors.
 */
final class RocksStorage implements TableStorage {

    private static final byte[] CHECKPOINT_KEY = {0};
    private static final byte ROW_PREFIX = 1;
    private static final byte[] AFTER_ROWS = {ROW_PREFIX + 1};

    private static final int INGESTED_ROWS_MIN = 100_000;

    private final RocksDB database;
    private final RocksOptions shared;
    private final Path incoming;
    private final Set<Scan> scans = new HashSet<>();
    private byte[] deletedBelow = KeyRange.ALL.from();
    private boolean lastWasAbsent;

    RocksStorage(Path folder, RocksOptions shared) {
        this.shared = shared;
        this.incoming = folder.resolve("incoming");
        try {
            // After a crash it may be a second link to a file of the database, which a new write would overwrite.
            Files.deleteIfExists(incoming);
            database = RocksDB.open(shared.options, folder.toString());
        } catch (RocksDBException e) {
            throw failure(e);
        } catch (IOException e) {
            throw new StorageFailure(e, false);
        }
    }

    @Override
    public @Nullable Checkpoint checkpoint() {
        byte[] bytes = read(CHECKPOINT_KEY);
        return bytes == null ? null : Checkpoint.fromBytes(bytes);
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return read(rowKey(key));
    }

    private byte @Nullable [] read(byte[] key) {
        try {
            // For an absent key, get() throws and catches a C++ exception, which takes longer than the look-up.
            // For a present key, asking first doubles the work. The last look-up predicts the next.
            byte[] value = lastWasAbsent && !database.keyMayExist(key, null) ? null : database.get(key);
            lastWasAbsent = value == null;
            return value;
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public Cursor scan(KeyRange range, boolean forward) {
        var scan = new Scan(range, forward);
        scans.add(scan);
        return scan;
    }

    @Override
    public long estimatedRows() {
        try {
            return Math.max(0, database.getLongProperty("rocksdb.estimate-num-keys") - 1);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void write(List<Row> changes, byte[] floor, Checkpoint checkpoint) {
        try (var batch = new WriteBatch();
                var options = new WriteOptions();
                var flush = new FlushOptions()) {
            if (changes.size() >= INGESTED_ROWS_MIN) {
                ingest(changes, checkpoint);
            } else {
                add(changes, checkpoint, batch::put, batch::delete);
            }
            if (Arrays.compareUnsigned(deletedBelow, floor) < 0) {
                batch.deleteRange(rowKey(deletedBelow), rowKey(floor));
            }
            database.write(options.setDisableWAL(true), batch);
            deletedBelow = floor;
            database.flush(flush.setWaitForFlush(false).setAllowWriteStall(true));
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    /** Writes a sorted file, which takes half the time of the way through the write buffer but waits for the disk. */
    private void ingest(List<Row> changes, Checkpoint checkpoint) throws RocksDBException {
        try (var environment = new EnvOptions();
                var file = new SstFileWriter(environment, shared.options);
                var options = new IngestExternalFileOptions()) {
            file.open(incoming.toString());
            add(changes, checkpoint, file::put, file::delete);
            file.finish();
            database.ingestExternalFile(List.of(incoming.toString()), options.setMoveFiles(true));
        }
    }

    private static void add(List<Row> changes, Checkpoint checkpoint, Put put, Delete delete) throws RocksDBException {
        put.accept(CHECKPOINT_KEY, checkpoint.toBytes());
        for (Row row : changes) {
            if (row.value() == null) {
                delete.accept(rowKey(row.key()));
            } else {
                put.accept(rowKey(row.key()), row.value());
            }
        }
    }

    private interface Put {
        void accept(byte[] key, byte[] value) throws RocksDBException;
    }

    private interface Delete {
        void accept(byte[] key) throws RocksDBException;
    }

    @Override
    public void close() {
        List.copyOf(scans).forEach(Scan::close);
        database.close();
    }

    private static byte[] rowKey(byte[] key) {
        byte[] prefixed = new byte[key.length + 1];
        prefixed[0] = ROW_PREFIX;
        System.arraycopy(key, 0, prefixed, 1, key.length);
        return prefixed;
    }

    private static StorageFailure failure(RocksDBException cause) {
        return new StorageFailure(
                cause, cause.getStatus() != null && cause.getStatus().getCode() == Status.Code.Corruption);
    }

    private final class Scan implements Cursor {
        private final Slice lower;
        private final Slice upper;
        private final ReadOptions options;
        private final RocksIterator iterator;
        private final boolean forward;

        Scan(KeyRange range, boolean forward) {
            byte[] to = range.to();
            this.forward = forward;
            lower = new Slice(rowKey(range.from()));
            upper = new Slice(to == null ? AFTER_ROWS : rowKey(to));
            options = new ReadOptions().setIterateLowerBound(lower).setIterateUpperBound(upper);
            iterator = database.newIterator(options);
            if (forward) {
                iterator.seekToFirst();
            } else {
                iterator.seekToLast();
            }
        }

        @Override
        public @Nullable Row next() {
            if (!iterator.isOwningHandle()) {
                return null;
            }
            if (!iterator.isValid()) {
                try {
                    iterator.status();
                } catch (RocksDBException e) {
                    throw failure(e);
                } finally {
                    close();
                }
                return null;
            }
            byte[] key = iterator.key();
            var row = new Row(Arrays.copyOfRange(key, 1, key.length), iterator.value());
            if (forward) {
                iterator.next();
            } else {
                iterator.prev();
            }
            return row;
        }

        @Override
        public void close() {
            if (scans.remove(this)) {
                iterator.close();
                options.close();
                lower.close();
                upper.close();
            }
        }
    }
}
