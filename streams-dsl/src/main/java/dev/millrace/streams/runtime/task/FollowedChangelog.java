package dev.millrace.streams.runtime.task;

import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.placement.StateLag;
import dev.millrace.streams.state.RestorableStore;
import dev.millrace.streams.state.table.ChangelogExtent;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** One store of a standby, with its position in its changelog. The stream thread only. */
public final class FollowedChangelog {

    public final TopicPartition partition;
    public final @Nullable LocalTable table;

    /** Whether the changelog is an input topic, which ends for the standby at the task's committed offset. */
    public final boolean isInput;

    private final RestorableStore store;
    private final Uuid topicId;
    private long position;
    private long end;

    /** Continues from the table's checkpoint, if that is valid. */
    public FollowedChangelog(
            TopicPartition partition,
            RestorableStore store,
            @Nullable LocalTable table,
            boolean isInput,
            ChangelogExtent extent) {
        this.partition = partition;
        this.store = store;
        this.table = table;
        this.isInput = isInput;
        this.topicId = extent.topicId();
        this.position = table == null ? extent.start() : table.resume(extent, System.currentTimeMillis());
        this.end = extent.end();
        store.onStandbyStart(position);
    }

    public long position() {
        return position;
    }

    public StateLag lag() {
        return new StateLag(Math.max(0, end - position), end);
    }

    public void setEnd(long offset) {
        end = offset;
    }

    /**
     * Applies polled records, and leaves out the input that the task has not committed.
     *
     * @param next the consumer's position after them
     */
    public void apply(List<ConsumerRecord<byte[], byte[]>> polled, long next) {
        long reached = isInput ? Math.min(next, end) : next;
        var records = polled.stream()
                .filter(record -> record.offset() < reached && record.key() != null)
                .toList();
        if (!records.isEmpty()) {
            store.follow(records, end);
        }
        position = Math.max(position, reached);
        if (table != null) {
            table.advance(position);
        }
    }

    public void onEnd(boolean promoted) {
        store.onStandbyEnd(position, end, promoted);
    }

    /**
     * Returns the offset from which the promoted task restores.
     *
     * @throws DeliveryException if the changelog does not continue the store, so that the task is rebuilt
     */
    public long continueIn(ChangelogExtent extent) {
        if (!topicId.equals(extent.topicId())
                || position < extent.start()
                || position > Math.max(extent.start(), extent.end())) {
            throw new DeliveryException(
                    "Changelog " + partition + " does not continue its standby",
                    new IllegalStateException("The standby is at offset " + position + " of " + extent));
        }
        return position;
    }
}
