package dev.millrace.connect.task.sink;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.whole.SinkBuffers;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the position of a sink task in each of its partitions, and commits it to the consumer group. Never commits an offset
 * beyond the delivered records. Task's thread only, except {@link #abandon}.
 */
final class SinkOffsets {

    private static final Logger LOG = LoggerFactory.getLogger(SinkOffsets.class);

    private final TaskId id;
    private final Consumer<byte[], byte[]> consumer;
    private final DeadOffsets dead;
    private final AcceptedOffsets accepted = new AcceptedOffsets();
    private final ConnectorLedger ledger;
    private final SinkBuffers buffers;
    private final FilteredDeletes deletes;
    private final boolean isTableSink;

    private final Map<TopicPartition, OffsetAndMetadata> read = new HashMap<>();
    private final Map<TopicPartition, OffsetAndMetadata> delivered = new HashMap<>();

    /** The known offsets of the consumer group. */
    private final Map<TopicPartition, Long> committed = new HashMap<>();

    /** The metadata of this task's last commits. New dead letters change it, also while the offset stays. */
    private final Map<TopicPartition, String> committedMetadata = new HashMap<>();

    /** The partitions whose offset in {@link #committed} is not stored in the consumer group yet. */
    private final Set<TopicPartition> notInGroup = new HashSet<>();

    private final Map<TopicPartition, Long> safe = new HashMap<>();

    private boolean committing;
    private boolean failing;
    private volatile boolean abandoned;

    /** @param isTableSink whether the task implements the contract for tables */
    SinkOffsets(
            TaskId id,
            Consumer<byte[], byte[]> consumer,
            DeadOffsets dead,
            ConnectorLedger ledger,
            SinkBuffers buffers,
            FilteredDeletes deletes,
            boolean isTableSink) {
        this.isTableSink = isTableSink;
        this.deletes = deletes;
        this.buffers = buffers;
        this.dead = dead;
        this.ledger = ledger;
        this.id = id;
        this.consumer = consumer;
    }

    /**
     * Adds assigned partitions.
     *
     * @param positions where the consumer starts to read
     */
    void add(Map<TopicPartition, Long> positions) {
        buffers.onAssigned(positions.keySet());
        committed.putAll(positions);
        safe.putAll(positions);
        positions.forEach(ledger::onAssigned);
        positions.forEach((partition, position) -> delivered.put(partition, new OffsetAndMetadata(position)));
    }

    /** Reads the metadata of the group's commits. Call it before the positions of new partitions are looked up. */
    void restore(Collection<TopicPartition> partitions, @Nullable String replayTopic) {
        Map<TopicPartition, OffsetAndMetadata> stored = consumer.committed(Set.copyOf(partitions));
        for (TopicPartition partition : partitions) {
            dead.restore(partition, stored.get(partition));
            deletes.restore(partition, stored.get(partition));
            accepted.restore(partition, stored.get(partition));
            if (partition.topic().equals(replayTopic) && stored.get(partition) == null) {
                consumer.seekToBeginning(Set.of(partition)); // auto.offset.reset must not skip a replay.
            }
        }
    }

    void remove(Collection<TopicPartition> partitions) {
        buffers.onRevoked(partitions);
        read.keySet().removeAll(partitions);
        delivered.keySet().removeAll(partitions);
        committed.keySet().removeAll(partitions);
        committedMetadata.keySet().removeAll(partitions);
        notInGroup.removeAll(partitions);
        safe.keySet().removeAll(partitions);
    }

    ConnectorLedger ledger() {
        return ledger;
    }

    FilteredDeletes deletes() {
        return deletes;
    }

    AcceptedOffsets accepted() {
        return accepted;
    }

    Set<TopicPartition> partitions() {
        return Set.copyOf(committed.keySet());
    }

    /** Returns the offset of the group, or the first position if it has none. */
    long committed(TopicPartition partition) {
        return committed.getOrDefault(partition, 0L);
    }

    /** Commits the first positions in partitions for which the group has no offsets. */
    void commitFirst(Set<TopicPartition> partitions) {
        notInGroup.addAll(partitions);
        commitNow(delivered(partitions));
    }

    void read(ConsumerRecord<byte[], byte[]> record) {
        read.put(
                new TopicPartition(record.topic(), record.partition()),
                new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), ""));
    }

    /** Marks all read records as delivered to the connector. */
    void deliver() {
        delivered.putAll(read);
        read.clear();
    }

    /** Commits a part of the read records, which are known to be written. */
    void confirm(Map<TopicPartition, OffsetAndMetadata> ends) {
        delivered.putAll(ends);
        commitNow(ends);
        ends.forEach((partition, end) -> safe.put(partition, end.offset()));
    }

    /** Returns an upper bound for the number of records that are read but not known to be written. */
    long unconfirmed() {
        Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>(delivered);
        ends.putAll(read);
        return ends.entrySet().stream()
                .mapToLong(end -> Math.max(0, end.getValue().offset() - safe.getOrDefault(end.getKey(), 0L)))
                .sum();
    }

    /** Seeks back to records that were not delivered. */
    void unread(ConsumerRecords<byte[], byte[]> records) {
        for (TopicPartition partition : records.partitions()) {
            move(partition, records.records(partition).get(0).offset());
        }
    }

    private void move(TopicPartition partition, long offset) {
        consumer.seek(partition, offset);
        buffers.onSeek(partition);
        deletes.onSeek(partition);
        ledger.of(partition).onSeek(offset);
        read.remove(partition);
    }

    /** Continues at an offset and forgets the records read so far. */
    void seek(TopicPartition partition, long offset) {
        move(partition, offset);
        delivered.put(partition, new OffsetAndMetadata(offset));
        safe.put(partition, offset);
    }

    /** Returns the offsets before which all records are known to be written. The task goes back to them if the connector loses records. */
    Map<TopicPartition, Long> safe() {
        return Map.copyOf(safe);
    }

    /** Advances the delivered offsets to the consumer's positions, past any transaction markers. Call it only when all polled records are delivered. */
    void moveToPositions(Collection<TopicPartition> partitions) {
        delivered(partitions).forEach((partition, upTo) -> {
            long position = position(partition, upTo.offset());
            if (position > upTo.offset()) {
                delivered.put(partition, new OffsetAndMetadata(position));
            }
        });
    }

    /** Returns the offset of the first held record, or else the consumer's position. Never waits. */
    long position(TopicPartition partition, long otherwise) {
        long held = buffers.firstHeld(partition);
        return held >= 0 ? held : SinkInput.position(consumer, partition, otherwise);
    }

    /** Like {@link #position}, but counts the last written record as delivered while the connector reads it again to recognize its topic. */
    long deliveredUntil(TopicPartition partition, long otherwise) {
        long position = position(partition, otherwise);
        return rereadsLastRecord(partition, position) ? committed(partition) : position;
    }

    Map<TopicPartition, OffsetAndMetadata> delivered(Collection<TopicPartition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> some = new HashMap<>(delivered);
        some.keySet().retainAll(partitions);
        return some;
    }

    /** Returns whether any of these offsets is beyond the records that are known to be written. */
    boolean advanceTo(Map<TopicPartition, OffsetAndMetadata> ends) {
        return ends.entrySet().stream()
                .anyMatch(end -> end.getValue().offset() > safe.getOrDefault(end.getKey(), Long.MAX_VALUE));
    }

    /** Returns whether any read record is not committed. */
    boolean areBehind() {
        return committed.entrySet().stream()
                .anyMatch(known -> position(known.getKey(), known.getValue()) != known.getValue());
    }

    boolean areUnderWay() {
        return committing;
    }

    /** Marks partitions whose offsets the connector stores itself. */
    void keptByConnector(Collection<TopicPartition> partitions) {
        // These records are not safe yet: a connector also returns no offsets during its first writes.
        delivered(partitions).forEach((partition, upTo) -> committed.put(partition, upTo.offset()));
        notInGroup.addAll(partitions);
    }

    void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<TopicPartition, OffsetAndMetadata> wanted = committable(offsets);
        if (wanted.isEmpty() || abandoned) {
            return;
        }
        committing = true;
        consumer.commitAsync(wanted, (done, error) -> {
            committing = false;
            if (error == null) {
                done.forEach(this::noteCommitted);
            } else if (!failing) {
                LOG.warn("Offsets not committed, will be tried again: task={} error={}", id, error.toString());
            }
            failing = error != null;
        });
    }

    /**
     * Commits before partitions are revoked, and waits for the result. Records whose offsets can't be committed are
     * delivered again.
     */
    void commitNow(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<TopicPartition, OffsetAndMetadata> wanted = committable(offsets);
        while (!wanted.isEmpty() && !abandoned) {
            try {
                consumer.commitSync(wanted);
                wanted.forEach(this::noteCommitted);
                return;
            } catch (WakeupException e) {
                LOG.trace("The call to end the wait for records came after that wait had ended: task={}", id);
            } catch (KafkaException e) {
                LOG.warn("Offsets not committed at the end: task={} error={}", id, e.toString());
                return;
            }
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> committable(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<TopicPartition, OffsetAndMetadata> committable = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            OffsetAndMetadata limit = delivered.get(partition);
            OffsetAndMetadata annotated = offset.metadata().isEmpty() // Other metadata is the connector's own.
                    ? accepted.confirm(partition, deletes.annotate(partition, dead.annotate(partition, offset)))
                    : offset;
            if (limit == null) {
                LOG.warn("Not assigned, so not committed: task={} partition={}", id, partition);
            } else if (offset.offset() > limit.offset()) {
                LOG.warn(
                        "Not delivered yet, so not committed: task={} partition={} offset={}",
                        id,
                        partition,
                        offset.offset());
            } else if (rereadsLastRecord(partition, offset.offset())) {
                LOG.debug("Committed further already: task={} partition={}", id, partition);
            } else if (offset.offset() != committed.getOrDefault(partition, -1L)
                    || !annotated.metadata().equals(committedMetadata.getOrDefault(partition, ""))
                    || notInGroup.contains(partition)) {
                committable.put(partition, annotated);
            }
        });
        return committable;
    }

    /**
     * Returns whether a table sink has only gone back to its last written record, to recognize its topic. The group's offset then stays: that record may have
     * expired, and would count as lost. Any other plugin gets the commit that it asks for, as on Kafka Connect.
     */
    private boolean rereadsLastRecord(TopicPartition partition, long offset) {
        return isTableSink && offset == accepted.confirmedEnd(partition) - 1 && offset < committed(partition);
    }

    private void noteCommitted(TopicPartition partition, OffsetAndMetadata offset) {
        notInGroup.remove(partition);
        if (committed.replace(partition, offset.offset()) != null) {
            committedMetadata.put(partition, offset.metadata());
        }
        // The connector may have moved back during the commit.
        delivered.computeIfPresent(partition, (p, upTo) -> {
            safe.put(partition, Math.min(offset.offset(), upTo.offset()));
            return upTo;
        });
    }

    /** Stops all commits, because another instance may be running. Any thread. */
    void abandon() {
        abandoned = true;
    }
}
