package dev.millrace.streams.kafka.node;

import dev.millrace.streams.kafka.plan.KafkaInternals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.state.internals.CachedStateStore;
import org.apache.kafka.streams.state.internals.MeteredKeyValueStore;
import org.apache.kafka.streams.state.internals.MeteredSessionStore;
import org.apache.kafka.streams.state.internals.MeteredWindowStore;
import org.apache.kafka.streams.state.internals.ThreadCache;
import org.jspecify.annotations.Nullable;

/**
 * Tunes Kafka's record caches of the stores on tables, and empties them after a commit. A flushed entry keeps its input record and takes several times its
 * counted size, and the table caches the same row. The task's thread only.
 */
final class RecordCaches {
    /** A cache with a few hot keys is cheaper to keep than to fill again. */
    private static final int ENTRIES_KEPT_MAX = 1024;

    private final List<StateStore> stores = new ArrayList<>();
    private final TaskId task;
    private final Map<?, ?> byNamespace;

    RecordCaches(TaskId task, ThreadCache cache) {
        this.task = task;
        this.byNamespace = (Map<?, ?>) KafkaInternals.field(cache, "caches");
    }

    void add(StateStore store) {
        if (store instanceof MeteredKeyValueStore
                || store instanceof MeteredWindowStore
                || store instanceof MeteredSessionStore) {
            stores.add(store);
        }
    }

    /** Replaces the trees of the caches, which are empty when their stores have just opened. */
    void onOpen() {
        for (StateStore store : stores) {
            Object cache = cacheOf(store);
            if (cache != null && entries(cache).isEmpty()) {
                KafkaInternals.setField(cache, "cache", LazySortedMap.create());
            }
        }
    }

    void trim() {
        for (StateStore store : stores) {
            Object cache = cacheOf(store);
            // A processor downstream may have written during the flush, and an iterator reads entries as it goes.
            if (cache != null
                    && store instanceof CachedStateStore<?, ?> cached
                    && entries(cache).size() > ENTRIES_KEPT_MAX
                    && isEmpty(cache, "dirtyKeys")
                    && isEmpty(store, "openIterators")) {
                cached.clearCache();
            }
        }
    }

    private @Nullable Object cacheOf(StateStore store) {
        return byNamespace.get(ThreadCache.nameSpaceFromTaskIdAndStore(task.toString(), store.name()));
    }

    private static Map<?, ?> entries(Object cache) {
        return (Map<?, ?>) KafkaInternals.field(cache, "cache");
    }

    private static boolean isEmpty(Object owner, String field) {
        return ((Collection<?>) KafkaInternals.field(owner, field)).isEmpty();
    }
}
