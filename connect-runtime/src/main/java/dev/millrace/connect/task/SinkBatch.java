package dev.millrace.connect.task;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/** Converts and transforms consumed records, and holds them until the connector accepts them. Task's thread only. */
final class SinkBatch {

    /** Per partition. A forgotten record only gets a second dead letter. */
    private static final int GIVEN_UP_MAX = 1_000;

    private final SinkTaskSettings settings;
    private final Transformations<SinkRecord> transformations;
    private final Converters converters;
    private final TopicsInUse topicsInUse;
    private final List<ConsumedRecord> records = new ArrayList<>();

    /** Timestamps by offset of records that a search must not read again. A recreated topic has other timestamps. */
    private final Map<TopicPartition, NavigableMap<Long, Long>> givenUp = new HashMap<>();

    SinkBatch(
            SinkTaskSettings settings,
            Transformations<SinkRecord> transformations,
            Converters converters,
            TopicsInUse topicsInUse) {
        this.settings = settings;
        this.transformations = transformations;
        this.converters = converters;
        this.topicsInUse = topicsInUse;
    }

    void add(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> consumed) {
        boolean replay = partition.topic().equals(settings.recovery().replayTopic());
        if (!replay) {
            topicsInUse.add(partition.topic());
        }
        for (ConsumerRecord<byte[], byte[]> position : withoutGivenUp(partition, consumed)) {
            ConsumerRecord<byte[], byte[]> original = replay ? ReplayRecords.original(position) : position;
            if (original != null) {
                convert(original, position, replay);
            }
        }
    }

    private List<ConsumerRecord<byte[], byte[]>> withoutGivenUp(
            TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> consumed) {
        NavigableMap<Long, Long> known = givenUp.get(partition);
        if (known == null || known.lastKey() < consumed.get(0).offset()) {
            return consumed;
        }
        return consumed.stream()
                .filter(record -> !Objects.equals(known.get(record.offset()), record.timestamp()))
                .toList();
    }

    private void convert(
            ConsumerRecord<byte[], byte[]> original, ConsumerRecord<byte[], byte[]> position, boolean replay) {
        ErrorHandler errors = settings.errors();
        errors.processing(original);
        try {
            SinkRecord transformed = transformations.apply(converters.fromBroker(original, errors), errors);
            if (transformed == null) {
                settings.counters().skip();
            } else if (!replay && transformed instanceof ConsumedRecord known) {
                records.add(known);
            } else {
                records.add(new ConsumedRecord(original, position, transformed));
            }
        } catch (RecordSkippedException e) {
            noteGivenUp(position);
        }
    }

    void noteGivenUp(ConsumerRecord<byte[], byte[]> position) {
        if (settings.recovery().search() == SinkRecovery.Search.NEVER) {
            return;
        }
        NavigableMap<Long, Long> known = givenUp.computeIfAbsent(
                new TopicPartition(position.topic(), position.partition()), partition -> new TreeMap<>());
        known.put(position.offset(), position.timestamp());
        if (known.size() > GIVEN_UP_MAX) {
            known.pollFirstEntry();
        }
    }

    /** Returns the waiting records. The caller removes those that are done. */
    List<ConsumedRecord> records() {
        return records;
    }

    /** Drops the records of a partition that is read again. */
    void drop(TopicPartition partition) {
        records.removeIf(record -> record.readFrom().equals(partition));
    }

    void revoked(Collection<TopicPartition> partitions) {
        records.removeIf(record -> partitions.contains(record.readFrom()));
        givenUp.keySet().removeAll(partitions);
    }
}
