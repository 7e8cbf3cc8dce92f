package dev.millrace.connect.task.source;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Determines the source offsets that may be committed: for each source partition, the last one whose record and all before
 * it are acknowledged. Acknowledgements come in any order, on the producer's thread. Thread-safe.
 */
final class SubmittedRecords {

    private final Map<@Nullable Map<String, ?>, Deque<Submitted>> byPartition = new HashMap<>();
    private Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> committable = new LinkedHashMap<>();
    private long submitted;
    private long drained;
    private long committed;

    private @Nullable Map<String, ?> lastPartition;
    private @Nullable Deque<Submitted> lastQueue;

    /** A record on its way to the broker. */
    static final class Submitted {
        private final @Nullable Map<String, ?> offset;
        private volatile boolean acknowledged;

        private Submitted(@Nullable Map<String, ?> offset) {
            this.offset = offset;
        }

        void acknowledge() {
            acknowledged = true;
        }
    }

    /**
     * Offsets to commit.
     *
     * @param records the number of records that they cover
     */
    record Offsets(Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> byPartition, long records) {}

    @SuppressWarnings("ReferenceEquality")
    synchronized Submitted submit(@Nullable Map<String, ?> partition, @Nullable Map<String, ?> offset) {
        Submitted record = new Submitted(offset);
        Deque<Submitted> queue = lastQueue;
        // Connectors mostly return the same map for many records, which saves computing its hash.
        if (queue == null || partition != lastPartition) {
            queue = byPartition.computeIfAbsent(partition, p -> new ArrayDeque<>());
            lastPartition = partition;
            lastQueue = queue;
        }
        queue.add(record);
        submitted++;
        return record;
    }

    /** Removes the record submitted last, which the producer did not accept. */
    synchronized void retract(@Nullable Map<String, ?> partition, Submitted record) {
        Deque<Submitted> queue = byPartition.get(partition);
        if (queue != null && queue.removeLastOccurrence(record)) {
            submitted--;
        }
    }

    /** Advances over acknowledged records. Call it often, so that only records under way take memory. */
    synchronized void drain() {
        byPartition.forEach((partition, queue) -> {
            Submitted last = null;
            while (!queue.isEmpty() && queue.peek().acknowledged) {
                last = queue.remove();
                drained++;
            }
            if (last != null) {
                committable.put(partition, last.offset);
            }
        });
        if (byPartition.size() > 1) {
            forgetEmptyQueues(byPartition.values());
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void forgetEmptyQueues(Collection<Deque<Submitted>> queues) {
        queues.removeIf(queue -> queue.isEmpty() && queue != lastQueue);
    }

    /** Returns the offsets to commit. Call {@link #committed} or {@link #notCommitted} afterwards. */
    synchronized Offsets take() {
        drain();
        Offsets taken = new Offsets(committable, drained - committed);
        committable = new LinkedHashMap<>();
        return taken;
    }

    synchronized void committed(Offsets offsets) {
        committed += offsets.records();
    }

    /** Puts back offsets whose commit failed, unless newer ones have arrived. */
    synchronized void notCommitted(Offsets offsets) {
        offsets.byPartition().forEach(committable::putIfAbsent);
    }

    /** Returns the number of records that the last {@link #drain} has not passed. */
    synchronized long underWay() {
        return submitted - drained;
    }

    /** Returns the number of submitted records that are not committed. */
    synchronized long uncommitted() {
        return submitted - committed;
    }

    /** Returns whether {@link #take} would return any offsets. */
    synchronized boolean hasCommittable() {
        drain();
        return !committable.isEmpty();
    }
}
