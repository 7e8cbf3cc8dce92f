package dev.millrace.schemas.registry.store;

import dev.millrace.schemas.registry.log.Entry;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Applies the committed records to the state, and knows who wrote the last ones. Its monitor guards the state. Any thread. */
final class Replay {

    /** The offsets after the last committed entry, as far as the log is applied. */
    record Tail(long start, long end, int noops) {

        /** Returns whether there is room for a record and its marker. */
        boolean mayHaveAbortedRecords() {
            return end - start - noops >= 2;
        }
    }

    private final Consumer<Entry> state;
    private long end;
    private long entriesEnd;
    private int noopsAfterEntries;
    private boolean hasForeignTail;
    private @Nullable String lastWrite;
    private @Nullable String watchedWrite;
    private boolean isWatchedApplied;

    Replay(Consumer<Entry> state) {
        this.state = state;
    }

    /** Applies all committed records between the last end and the new one. */
    synchronized void apply(List<ConsumerRecord<byte[], byte[]>> records, long newEnd) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            Write.Stamp stamp = Write.stampOf(record);
            if (Write.isNoop(record)) {
                noopsAfterEntries++;
                hasForeignTail |= stamp == null;
            } else {
                state.accept(new Entry(record.key(), record.value()));
                entriesEnd = record.offset() + 1;
                noopsAfterEntries = 0;
                hasForeignTail = stamp == null;
                lastWrite = stamp == null ? null : stamp.id();
                isWatchedApplied |= lastWrite != null && lastWrite.equals(watchedWrite);
            }
        }
        end = newEnd;
    }

    synchronized <T> T query(Supplier<T> query) {
        return query.get();
    }

    /** Returns the offset up to which the log is applied. */
    synchronized long end() {
        return end;
    }

    synchronized Tail tail() {
        return new Tail(entriesEnd, end, noopsAfterEntries);
    }

    /** Returns whether another product has written to the topic since the last entry of a Millrace registry. */
    synchronized boolean hasForeignTail() {
        return hasForeignTail;
    }

    /** Returns the id of the last write; null if it is another product's, or there is none. */
    synchronized @Nullable String lastWrite() {
        return lastWrite;
    }

    /** Starts to watch for a write that is about to be sent. Any node may commit it. */
    synchronized void watch(Write write) {
        watchedWrite = write.id();
        isWatchedApplied = false;
    }

    synchronized boolean isWatchedApplied() {
        return isWatchedApplied;
    }
}
