package dev.millrace.pipeline.simulation.log;

import dev.millrace.pipeline.simulation.thread.Scheduler;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The coordinator of transactions. A new epoch of an id aborts its open transaction, and fences its producer. */
final class Transactions {

    /** The state of one transactional id. */
    static final class Id {
        int epoch;
        int timeoutMs;

        /** Null between two transactions. */
        Transaction open;

        /** The ended transaction whose markers are not all written; null without one. */
        Transaction ending;

        TransactionState state = TransactionState.EMPTY;

        /** Whether the present epoch comes from a timeout, and not from a new producer. */
        boolean isEpochOfTimeout;

        /** Returns whether the coordinator takes a further transaction. Until then, a client retries. */
        boolean isSettled() {
            return ending == null;
        }

        /** Returns whether a producer has lost its epoch to a timeout alone. An abort gives it the present one. */
        boolean hasTimedOut(int producerEpoch) {
            return isEpochOfTimeout && producerEpoch == epoch - 1;
        }
    }

    final Map<String, Id> ids = new HashMap<>();

    long markersLateUntilMs;

    private final MemoryLog log;

    Transactions(MemoryLog log) {
        this.log = log;
    }

    /** Returns the id with its next epoch, once all markers of the former one are written. */
    Id fence(String name) {
        Id id = ids.computeIfAbsent(name, first -> new Id());
        do {
            Scheduler.await(id::isSettled, Scheduler.FOREVER);
            abortAndFence(id);
            id.isEpochOfTimeout = false;
        } while (!id.isSettled());
        id.state = TransactionState.EMPTY;
        return id;
    }

    private void abortAndFence(Id id) {
        end(id, false);
        id.epoch++;
    }

    /** Returns the open transaction, which may begin here. */
    Transaction openOf(Id id) {
        if (id.open == null) {
            var begun = new Transaction();
            id.open = begun;
            id.state = TransactionState.ONGOING;
            log.time.after(id.timeoutMs, () -> {
                if (begun.equals(id.open)) {
                    log.events.count("log: a transaction times out");
                    abortAndFence(id);
                    id.isEpochOfTimeout = true;
                }
            });
        }
        return id.open;
    }

    /** Decides the outcome. As in Kafka, the producer may learn it before the partitions do. */
    void end(Id id, boolean commits) {
        Transaction ended = id.open;
        if (ended == null) {
            return;
        }
        id.open = null;
        id.ending = ended;
        id.state = commits ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT;
        ended.isAborted = !commits;
        ended.missingMarkers = ended.partitions.size() + ended.offsets.size();
        for (Partition partition : ended.partitions) {
            whenMarkerArrives(() -> {
                partition.appendMarker(ended);
                onMarker(id, ended);
            });
        }
        for (Group group : List.copyOf(ended.offsets.keySet())) {
            whenMarkerArrives(() -> {
                Map<TopicPartition, OffsetAndMetadata> offsets = ended.offsets.remove(group);
                group.offsets.putAll(commits ? offsets : Map.of());
                onMarker(id, ended);
            });
        }
    }

    private void onMarker(Id id, Transaction ended) {
        log.version++;
        if (--ended.missingMarkers == 0) {
            id.ending = null;
            id.state = ended.isAborted ? TransactionState.COMPLETE_ABORT : TransactionState.COMPLETE_COMMIT;
        }
    }

    private void whenMarkerArrives(Runnable write) {
        long leftMs = markersLateUntilMs - log.time.nowMs();
        if (leftMs > 0 && log.time.oneIn(2)) {
            log.events.count("log: a marker is late");
            log.time.after(log.time.random().nextLong(leftMs), write);
        } else {
            write.run();
        }
    }

    /** Returns whether a transaction has an offset of the group for any of these partitions, and no marker for it yet. */
    boolean haveOffsets(Group group, Collection<TopicPartition> partitions) {
        for (Id id : ids.values()) {
            Transaction pending = id.isSettled() ? id.open : id.ending;
            if (pending != null
                    && partitions.stream().anyMatch(pending.offsets.getOrDefault(group, Map.of())::containsKey)) {
                return true;
            }
        }
        return false;
    }
}
