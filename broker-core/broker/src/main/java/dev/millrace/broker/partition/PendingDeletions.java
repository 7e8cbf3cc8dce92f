package dev.millrace.broker.partition;

import dev.millrace.broker.statemachine.Loop;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TimeoutException;

/** Owns the DeleteRecords requests that wait until all in-sync replicas have deleted the records. Partition's loop only. */
final class PendingDeletions {
    private record Deletion(long offset, ResponseCallback<Long> callback) {}

    private final Loop loop;
    private final Map<Deletion, Loop.Timer> waiting = new LinkedHashMap<>();

    PendingDeletions(Loop loop) {
        this.loop = loop;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void add(long offset, long timeoutMs, ResponseCallback<Long> callback) {
        Deletion deletion = new Deletion(offset, callback);
        waiting.put(
                deletion,
                loop.scheduleIn(
                        timeoutMs,
                        () -> take(deletion)
                                .fail(new TimeoutException("Not all in-sync replicas deleted the records in time."))));
    }

    void release(long lowWatermark) {
        for (Deletion deletion : List.copyOf(waiting.keySet())) {
            if (deletion.offset() <= lowWatermark) {
                take(deletion).answer(lowWatermark);
            }
        }
    }

    void failAll(ApiException error) {
        List.copyOf(waiting.keySet()).forEach(deletion -> take(deletion).fail(error));
    }

    private ResponseCallback<Long> take(Deletion deletion) {
        Objects.requireNonNull(waiting.remove(deletion)).cancel();
        return deletion.callback();
    }
}
