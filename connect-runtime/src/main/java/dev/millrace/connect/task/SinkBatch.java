package dev.millrace.connect.task;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/** Converts and transforms consumed records, and holds them until the connector accepts them. Task's thread only. */
final class SinkBatch {

    private final SinkTaskSettings settings;
    private final Transformations<SinkRecord> transformations;
    private final Converters converters;
    private final TopicsInUse topicsInUse;
    private final List<ConsumedRecord> records = new ArrayList<>();
    private final DeadOffsets dead;

    SinkBatch(
            SinkTaskSettings settings,
            Transformations<SinkRecord> transformations,
            Converters converters,
            TopicsInUse topicsInUse,
            DeadOffsets dead) {
        this.dead = dead;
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
        for (ConsumerRecord<byte[], byte[]> position : dead.filter(partition, consumed)) {
            ConsumerRecord<byte[], byte[]> original = replay ? ReplayRecords.original(position) : position;
            if (original != null) {
                convert(original, position, replay);
            }
        }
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
        if (settings.recovery().hasQueue()) {
            dead.add(position);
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
        dead.remove(partitions);
    }
}
