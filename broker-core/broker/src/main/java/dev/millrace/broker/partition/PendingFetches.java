package dev.millrace.broker.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Owns the fetches that wait for records of one partition. Bounded by the number of connections, each of which has at
 * most one fetch. Partition's loop only.
 */
final class PendingFetches {

    private final List<Watcher> watchers = new ArrayList<>(2);
    private long logEnd;
    private long highWatermark;
    private long lastStableOffset;
    private long appendedBytes;
    private boolean waking;

    /** A waiting fetch, and the bytes that it already counts. */
    private static final class Watcher {
        private final PendingFetch fetch;
        private final ReadLimit limit;
        private long seenEnd;
        private long seenBytes;

        Watcher(PendingFetch fetch, ReadLimit limit, long seenEnd, long seenBytes) {
            this.fetch = fetch;
            this.limit = limit;
            this.seenEnd = seenEnd;
            this.seenBytes = seenBytes;
        }
    }

    void add(PendingFetch fetch, PendingFetch.Watch watch) {
        ReadLimit limit = watch.limit();
        Watcher watcher = new Watcher(fetch, limit, end(limit), appendedBytes);
        watchers.add(watcher);
        if (watcher.seenEnd != watch.seenEnd()) {
            // The readable end has moved since the read; by how many bytes is unknown.
            fetch.onChange();
        }
    }

    void remove(PendingFetch fetch) {
        if (!waking) {
            watchers.removeIf(watcher -> watcher.fetch == fetch);
        }
    }

    /** Counts appended bytes, which only followers may read yet. */
    void onAppended(long bytes, long newLogEnd) {
        appendedBytes += bytes;
        logEnd = newLogEnd;
        wakeMoved();
    }

    /** Notifies the waiting fetches that readers may read up to these offsets. */
    void onReadable(long newHighWatermark, long newLastStableOffset) {
        highWatermark = newHighWatermark;
        lastStableOffset = newLastStableOffset;
        wakeMoved();
    }

    private void wakeMoved() {
        if (watchers.isEmpty()) {
            return;
        }
        wake(watcher -> {
            long end = end(watcher.limit);
            if (end != watcher.seenEnd) {
                long bytes = appendedBytes - watcher.seenBytes;
                watcher.seenEnd = end;
                watcher.seenBytes = appendedBytes;
                // The end moved without new bytes: older bytes, which were not counted, have become readable.
                if (bytes == 0) {
                    watcher.fetch.onChange();
                } else {
                    watcher.fetch.onBytes(bytes);
                }
            }
        });
    }

    /** Retries all fetches after a change of the leader or the disk. */
    void retryAll() {
        wake(watcher -> watcher.fetch.onChange());
    }

    private void wake(Consumer<Watcher> action) {
        waking = true;
        try {
            for (int i = 0; i < watchers.size(); i++) {
                action.accept(watchers.get(i));
            }
        } finally {
            waking = false;
        }
        watchers.removeIf(watcher -> watcher.fetch.isDone());
    }

    private long end(ReadLimit limit) {
        return limit.choose(logEnd, highWatermark, lastStableOffset);
    }

    /** Returns the number of waiting fetches. */
    int size() {
        return watchers.size();
    }
}
