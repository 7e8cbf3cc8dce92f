package dev.millrace.streams.disk;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.errors.StreamsException;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Checkpoint;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.KeyRange;
import dev.millrace.streams.state.table.MemoryStorage;
import dev.millrace.streams.state.table.TableStorage;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the folder of one table. A small table is a snapshot file, so that it needs no native library; it moves into RocksDB when it grows. Damaged
 * files are deleted. Any thread.
 */
public final class DiskStorage implements TableStorage {

    static final String ROCKSDB = "rocksdb";
    private static final Logger LOG = LoggerFactory.getLogger(DiskStorage.class);
    private static final String SNAPSHOT = "snapshot";
    /** Each checkpoint writes a snapshot in full. */
    private static final int SNAPSHOT_BYTES_MAX = 4 * 1024 * 1024;

    private final Path folder;
    private final MemoryBudget budget;
    private final TaskId task;

    /** Whether no topic has the rows, so that only damage is a reason to delete them. */
    private final boolean isOnlyCopy;

    private TableStorage rows = new MemoryStorage();
    private @Nullable Checkpoint checkpoint;
    private long snapshotBytes;
    private volatile @Nullable String closedBecause;

    DiskStorage(Path folder, MemoryBudget budget, TaskId task, boolean isOnlyCopy) {
        this.folder = folder;
        this.budget = budget;
        this.task = task;
        this.isOnlyCopy = isOnlyCopy;
    }

    /** Reads the folder, after closing its previous user. */
    synchronized void load(@Nullable DiskStorage previous) {
        if (previous != null) {
            previous.closeBecause("another thread has taken it over");
        }
        requireOpen();
        try {
            if (Files.exists(folder.resolve(SNAPSHOT))) {
                StateDirectory.delete(folder.resolve(ROCKSDB)); // A crash may have interrupted the move.
                MemoryStorage snapshot = SnapshotFile.read(folder.resolve(SNAPSHOT));
                rows = snapshot;
                account(snapshot.packedRows().length);
            } else if (Files.exists(folder.resolve(ROCKSDB))) {
                openRocks();
            }
            checkpoint = rows.checkpoint();
            if (checkpoint == null) {
                clear();
            }
        } catch (IOException | StorageFailure e) {
            if (isOnlyCopy && !isDamage(e)) {
                close();
                throw new StreamsException(
                        "The local state in " + folder + " can't be opened (" + e.getMessage()
                                + "): free some space and check its permissions, or delete the folder to start with an empty store.",
                        e);
            }
            LOG.warn(
                    "Local state is damaged and is rebuilt from its changelog, if it has one: folder={} cause={}",
                    folder,
                    e.getMessage());
            clear();
        }
    }

    /** Tells wrong content from a failure of the file system, such as a full disk or too many open files. */
    private static boolean isDamage(Exception cause) {
        return cause instanceof StorageFailure failure ? failure.corruption : !(cause instanceof FileSystemException);
    }

    @Override
    public synchronized @Nullable Checkpoint checkpoint() {
        return checkpoint;
    }

    @Override
    public synchronized byte @Nullable [] get(byte[] key) {
        requireOpen();
        try {
            return rows.get(key);
        } catch (StorageFailure e) {
            throw onReadFailure(e);
        }
    }

    @Override
    public synchronized Cursor scan(KeyRange range, boolean forward) {
        requireOpen();
        Cursor cursor = rows.scan(range, forward);
        return rows instanceof MemoryStorage ? cursor : new GuardedCursor(cursor);
    }

    @Override
    public synchronized boolean isOnHeap() {
        return rows.isOnHeap();
    }

    @Override
    public synchronized boolean admits(int keyHash) {
        return rows.admits(keyHash);
    }

    @Override
    public synchronized long estimatedRows() {
        requireOpen();
        try {
            return rows.estimatedRows();
        } catch (StorageFailure e) {
            throw onReadFailure(e);
        }
    }

    @Override
    public synchronized void write(List<ByteRow> changes, byte[] floor, Checkpoint next) {
        requireOpen();
        try {
            Files.createDirectories(folder);
            if (rows instanceof MemoryStorage small) {
                writeSmall(small, changes, floor, next);
            } else {
                rows.write(changes, floor, next);
            }
            checkpoint = next;
            new TaskHint(task, next.offset(), next.topicId()).write(folder);
        } catch (IOException | StorageFailure e) {
            if (e instanceof StorageFailure failure && failure.corruption) {
                throw damaged(failure);
            }
            closeBecause("a write has failed");
            throw new StreamsException(
                    "The local state in " + folder + " can't be written (" + e
                            + "): free some space, or set state.dir to another folder.",
                    e);
        }
    }

    private void writeSmall(MemoryStorage small, List<ByteRow> changes, byte[] floor, Checkpoint next)
            throws IOException {
        if (MemoryStorage.packedBytes(changes, SNAPSHOT_BYTES_MAX) > SNAPSHOT_BYTES_MAX) {
            moveToRocks(small);
            rows.write(changes, floor, next);
            return;
        }
        small.write(changes, floor, next);
        account(small.packedRows().length);
        if (snapshotBytes > SNAPSHOT_BYTES_MAX || !budget.snapshotsFit()) {
            moveToRocks(small);
        } else {
            SnapshotFile.write(folder.resolve(SNAPSHOT), small.packedRows(), next);
        }
    }

    private void moveToRocks(MemoryStorage small) throws IOException {
        var all = new ArrayList<ByteRow>();
        try (Cursor cursor = small.scan(KeyRange.ALL, true)) {
            for (ByteRow row = cursor.next(); row != null; row = cursor.next()) {
                all.add(row);
            }
        }
        RocksStorage large = openRocks();
        account(0);
        Checkpoint last = small.checkpoint();
        if (last != null) {
            large.write(all, KeyRange.ALL.from(), last);
            large.awaitFlush(); // A store without a changelog has no other copy.
        }
        Files.deleteIfExists(folder.resolve(SNAPSHOT));
    }

    private RocksStorage openRocks() {
        RocksOptions options = budget.acquireRocks();
        try {
            var opened = new RocksStorage(folder.resolve(ROCKSDB), options, budget);
            rows = opened;
            return opened;
        } catch (StorageFailure e) {
            budget.releaseRocks();
            throw e;
        }
    }

    /** Deletes the rows and the checkpoint. */
    public synchronized void clear() {
        requireOpen();
        release();
        checkpoint = null;
        StateDirectory.delete(folder);
    }

    /** Throws {@link DeliveryException} if the table is closed, damaged or taken over. */
    public void requireOpen() {
        String reason = closedBecause;
        if (reason != null) {
            throw unusable(reason, new IllegalStateException(reason));
        }
    }

    TaskId task() {
        return task;
    }

    boolean isOpen() {
        return closedBecause == null;
    }

    @Override
    public void close() {
        closeBecause("it is closed");
    }

    private synchronized void closeBecause(String reason) {
        if (isOpen()) {
            release();
            closedBecause = reason;
        }
    }

    /** Closes the table, and returns the exception to throw. A table with a changelog is rebuilt, whatever the cause. */
    synchronized StreamsException onReadFailure(StorageFailure cause) {
        if (cause.corruption || !isOnlyCopy) {
            return damaged(cause);
        }
        closeBecause("a read has failed");
        return new StreamsException(
                "The local state in " + folder + " can't be read (" + cause.getMessage()
                        + "): check its disk, or delete the folder to start with an empty store.",
                cause);
    }

    private DeliveryException damaged(StorageFailure cause) {
        String reason = "it is damaged and is rebuilt (" + cause.getMessage() + ")";
        try {
            clear();
        } finally {
            closedBecause = reason;
        }
        return unusable(reason, cause);
    }

    private DeliveryException unusable(String reason, Exception cause) {
        return new DeliveryException("The local state in " + folder + " can't be used: " + reason, cause);
    }

    private void release() {
        if (!(rows instanceof MemoryStorage)) {
            rows.close();
            budget.releaseRocks();
        }
        rows = new MemoryStorage();
        account(0);
    }

    private void account(long bytes) {
        budget.addSnapshotBytes(bytes - snapshotBytes);
        snapshotBytes = bytes;
    }

    /** Keeps a query on another thread from using native memory that is freed. */
    private final class GuardedCursor implements Cursor {
        private final Cursor cursor;

        GuardedCursor(Cursor cursor) {
            this.cursor = cursor;
        }

        @Override
        public @Nullable ByteRow next() {
            synchronized (DiskStorage.this) {
                requireOpen();
                try {
                    return cursor.next();
                } catch (StorageFailure e) {
                    throw onReadFailure(e);
                }
            }
        }

        @Override
        public void close() {
            synchronized (DiskStorage.this) {
                cursor.close();
            }
        }
    }
}
