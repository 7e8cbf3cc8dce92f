package dev.millrace.connector.social.source;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** The bounded queue between the reader thread and the worker's polls. Thread-safe. */
public final class RecordBuffer {

    private static final int BATCH_RECORDS_MAX = 1_000;

    private record Entry(SourceRecord record, long bytes) {}

    private final Queue<Entry> entries = new ArrayDeque<>();
    private final long bytesMax;
    private long bytes;
    private @Nullable ConnectException failure;
    private boolean closed;

    public RecordBuffer(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Adds a record, and waits while the buffer is full. An empty buffer takes a record of any size. */
    synchronized void put(SourceRecord record, long recordBytes) throws InterruptedException {
        while (!entries.isEmpty() && bytes + recordBytes > bytesMax) {
            wait();
        }
        entries.add(new Entry(record, recordBytes));
        bytes += recordBytes;
        notifyAll();
    }

    /** Makes {@link #take} throw, after the records that came before. */
    public synchronized void fail(ConnectException cause) {
        failure = cause;
        notifyAll();
    }

    /** Ends the wait in {@link #take}. */
    public synchronized void close() {
        closed = true;
        notifyAll();
    }

    /** Returns the oldest records. Waits at most this long for the first. */
    @SuppressWarnings("WaitNotInLoop") // An early return is an empty poll.
    public synchronized List<SourceRecord> take(long timeoutMs) throws InterruptedException {
        if (entries.isEmpty() && !closed) {
            if (failure == null) {
                wait(timeoutMs);
            }
            if (entries.isEmpty() && failure != null) {
                throw failure;
            }
        }
        List<SourceRecord> records = new ArrayList<>();
        while (!entries.isEmpty() && records.size() < BATCH_RECORDS_MAX) {
            Entry entry = entries.remove();
            bytes -= entry.bytes();
            records.add(entry.record());
        }
        notifyAll();
        return records;
    }
}
