package dev.millrace.connect.task.sink;

import dev.millrace.connect.mirror.HashFile;
import dev.millrace.connect.mirror.MirrorRecords;
import dev.millrace.connect.mirror.WithheldKeys;
import dev.millrace.connect.mirror.WithheldKeys.Outcome;
import dev.millrace.connect.task.TaskClock;
import dev.millrace.connect.task.TaskStoppingException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the deletes of a mirror's rows that a sink's filter has kept from the target. It stores no keys: at a partition's first delete, it reads the earlier
 * records and filters them again. The metadata of the commits tells since which offset the present filter applies. Task's thread only.
 */
final class FilteredDeletes {

    private static final Logger LOG = LoggerFactory.getLogger(FilteredDeletes.class);

    private static final class Partition {
        final long since;

        @Nullable
        WithheldKeys keys;

        /** Whether {@link #keys} reflects all records before the consumer's next one. */
        boolean isCurrent;

        Partition(long since) {
            this.since = since;
        }
    }

    private final SinkPorts ports;
    private final Function<ConsumerRecord<byte[], byte[]>, @Nullable SinkRecord> filter;
    private final TaskClock clock;
    private final String prefix;
    private final Map<TopicPartition, Partition> partitions = new HashMap<>();
    private @Nullable HashFile hashes;
    private int sets;

    FilteredDeletes(
            SinkPorts ports, Function<ConsumerRecord<byte[], byte[]>, @Nullable SinkRecord> filter, TaskClock clock) {
        this.ports = ports;
        this.filter = filter;
        this.clock = clock;
        this.prefix = "filter" + Integer.toHexString(ports.filter().toString().hashCode()) + "=";
    }

    void restore(TopicPartition name, @Nullable OffsetAndMetadata committed) {
        Matcher stored = Pattern.compile(prefix + "(\\d{1,18})").matcher(committed == null ? "" : committed.metadata());
        if (stored.find()) {
            partitions.putIfAbsent(name, new Partition(Long.parseLong(stored.group(1))));
        }
        onSeek(name);
    }

    OffsetAndMetadata annotate(TopicPartition name, OffsetAndMetadata offset) {
        Partition partition = partitions.get(name);
        return partition == null ? offset : AcceptedOffsets.append(offset, prefix + partition.since);
    }

    void onSeek(TopicPartition name) {
        Partition partition = partitions.get(name);
        if (partition != null) {
            partition.isCurrent = false;
        }
    }

    void onSetAside(TopicPartition name, ConsumerRecord<byte[], byte[]> record) {
        keepsBack(name, record, Outcome.OTHER);
    }

    /** Notes the consumer's next record and the filter's outcome for it. Returns whether it is a delete that the target must not get. */
    boolean keepsBack(TopicPartition name, ConsumerRecord<byte[], byte[]> record, Outcome outcome) {
        Partition partition = ports.filter().isEmpty() ? null : partitionOf(name, record);
        if (partition == null || record.offset() < partition.since) {
            return false;
        }
        if (partition.keys == null || !partition.keys.canAnswer(record)) {
            hashes = hashes == null ? new HashFile(ports.scratch()) : hashes;
            partition.keys = new WithheldKeys(hashes, sets++, partition.since);
            partition.isCurrent = false;
        }
        WithheldKeys keys = partition.keys;
        if (!partition.isCurrent && (outcome == Outcome.TOMBSTONE || record.offset() <= keys.end())) {
            learn(name, keys, record.offset());
            partition.isCurrent = true;
        }
        return partition.isCurrent && keys.note(record, outcome);
    }

    private @Nullable Partition partitionOf(TopicPartition name, ConsumerRecord<byte[], byte[]> record) {
        if (!partitions.containsKey(name) && record.headers().lastHeader(MirrorRecords.OWNER) != null) {
            partitions.put(name, new Partition(record.offset()));
        }
        return partitions.get(name);
    }

    private void learn(TopicPartition name, WithheldKeys keys, long end) {
        for (long next = keys.end(); next < end; ) {
            if (!clock.pause(0)) {
                throw new TaskStoppingException(new ConnectException("The keys of " + name + " are not read yet"));
            }
            next = ports.records().read(name, next, end, earlier -> keys.note(earlier, outcomeOf(earlier)));
        }
    }

    private Outcome outcomeOf(ConsumerRecord<byte[], byte[]> earlier) {
        try {
            return Outcome.of(filter.apply(earlier));
        } catch (RetriableException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.debug(
                    "An earlier bad record counts as delivered: topic={} offset={}", earlier.topic(), earlier.offset());
            return Outcome.OTHER;
        }
    }
}
