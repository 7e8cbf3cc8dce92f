package dev.millrace.connect.task.sink;

import dev.millrace.connect.mirror.MirrorRecords;
import dev.millrace.connect.mirror.WithheldKeys.Outcome;
import dev.millrace.connect.task.PartitionLedger;
import dev.millrace.connect.task.TopicsInUse;
import dev.millrace.connect.task.convert.ConsumedRecord;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.task.error.ErrorHandler;
import dev.millrace.connect.task.error.RecordSkippedException;
import dev.millrace.connect.task.error.ReplayRecords;
import dev.millrace.connect.whole.Corrections;
import dev.millrace.connect.whole.OpenStep;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.consumer.FetchedBlock;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.batch.RowBatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Converts and transforms consumed records, and holds them until the connector accepts them. Task's thread only. */
final class SinkBatch {

    private final SinkTaskSettings settings;
    private final Transformations<SinkRecord> transformations;
    private final Converters converters;
    private final TopicsInUse topicsInUse;
    private final List<ConsumedRecord> records = new ArrayList<>();
    private final DeadOffsets dead;
    private final AcceptedOffsets acceptedOffsets;
    private final Corrections corrections;
    private final FilteredDeletes deletes;

    /** A poll in columnar form. It stands in for {@link #records} until a caller needs single records. */
    private @Nullable Columnar columnar;

    private record Columnar(FetchedBlock consumed, ColumnarSinkRecords rows) {}

    SinkBatch(
            SinkTaskSettings settings,
            Transformations<SinkRecord> transformations,
            Converters converters,
            TopicsInUse topicsInUse,
            DeadOffsets dead,
            SinkOffsets offsets,
            Corrections corrections) {
        this.corrections = corrections;
        this.acceptedOffsets = offsets.accepted();
        this.deletes = offsets.deletes();
        this.dead = dead;
        this.settings = settings;
        this.transformations = transformations;
        this.converters = converters;
        this.topicsInUse = topicsInUse;
    }

    boolean takesColumns() {
        return converters.takeBatches() && transformations.onlyRenameTopics();
    }

    /** Takes a whole poll as columns. Returns false if its records must be added one by one, as replays and tombstones must. */
    boolean addAsColumns(FetchedBlock consumed) {
        TopicPartition partition = consumed.partition();
        boolean isPlain = size() == 0
                && consumed.size() >= RowBatch.ROWS_MIN
                && takesColumns()
                && !corrections.hasFound()
                && !partition.topic().equals(settings.recovery().replayTopic())
                && !dead.hasDeadLetterFrom(partition, consumed.offset(0));
        ColumnarSinkRecords rows = isPlain ? toRows(consumed) : null;
        if (rows != null) {
            topicsInUse.add(partition.topic());
            settings.counters().ledger().of(partition).onRead(consumed);
            columnar = new Columnar(consumed, rows);
        }
        return rows != null;
    }

    private @Nullable ColumnarSinkRecords toRows(FetchedBlock consumed) {
        try {
            SinkRecord first = transformations.apply(converters.fromBroker(consumed.get(0)));
            return first == null ? null : converters.toRows(consumed, first);
        } catch (RuntimeException reportedWithItsRecord) {
            return null;
        }
    }

    void add(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> consumed) {
        boolean replay = partition.topic().equals(settings.recovery().replayTopic());
        if (!replay) {
            topicsInUse.add(partition.topic());
        }
        Set<Long> outdated = replay ? settings.recovery().replayCheck().outdated(consumed) : Set.of();
        PartitionLedger ledger = settings.counters().ledger().of(partition);
        for (ConsumerRecord<byte[], byte[]> position : consumed) {
            boolean first = ledger.onRead(position.offset());
            if (dead.isDeadLetter(partition, position)) {
                deletes.onSetAside(partition, position);
                ledger.onSetAside(position.offset());
            } else if (((replay && outdated.contains(position.offset()))
                            || !convert(partition, position, replay, first))
                    && first) {
                ledger.onFiltered();
            }
        }
    }

    /** Converts a record and adds it to the batch, or reports it as bad. Returns false if it is filtered out or superseded. */
    private boolean convert(
            TopicPartition partition, ConsumerRecord<byte[], byte[]> position, boolean replay, boolean first) {
        ConsumerRecord<byte[], byte[]> original = replay ? ReplayRecords.original(position) : position;
        if (original == null) {
            return false;
        }
        ErrorHandler errors = settings.errors();
        errors.processing(original);
        try {
            SinkRecord converted = converters.fromBroker(original, errors);
            SinkRecord transformed = transformations.apply(converted, errors);
            boolean isRow = transformed != null && transformed.value() != null && original.value() != null;
            if (deletes.keepsBack(partition, position, Outcome.of(transformed))
                    || transformed == null
                    || (isRow && corrections.isSuperseded(partition, position.offset()))) {
                settings.counters().skip();
                return false;
            }
            if (first && TableDescription.isAllOf(transformed)) {
                settings.counters().ledger().onEmptyTable(position.topic());
            }
            if (!isRow) {
                MirrorRecords.transformDeletedRow(converted, transformed, transformations::apply);
            }
            transformed = MirrorRecords.forSink(original, transformed);
            records()
                    .add(
                            !replay && transformed instanceof ConsumedRecord known
                                    ? known
                                    : new ConsumedRecord(original, position, transformed));
        } catch (RecordSkippedException e) {
            deletes.onSetAside(partition, position);
            noteGivenUp(position);
        }
        return true;
    }

    void noteGivenUp(ConsumerRecord<byte[], byte[]> position) {
        settings.counters()
                .ledger()
                .of(new TopicPartition(position.topic(), position.partition()))
                .onSetAside(position.offset());
        if (settings.recovery().hasQueue()) {
            dead.add(position);
        }
    }

    /** Counts records that the connector has accepted. */
    void onAccepted(List<ConsumedRecord> accepted) {
        settings.counters().delivered(accepted.size(), acceptedOffsets.add(accepted));
    }

    /** Counts and removes all records. */
    void onAllAccepted() {
        if (columnar == null) {
            onAccepted(records);
        } else {
            settings.counters().delivered(size(), acceptedOffsets.add(columnar.consumed()));
        }
        records.clear();
        columnar = null;
    }

    int size() {
        return columnar == null ? records.size() : columnar.rows().size();
    }

    /** Returns the waiting records. The caller removes those that are done. */
    List<ConsumedRecord> records() {
        if (columnar != null) {
            columnar.rows().forEach(record -> records.add((ConsumedRecord) record));
            columnar = null;
        }
        return records;
    }

    /** Returns the records for the connector's {@code put}. They keep their consumed bytes only if a report may need them, since it may hold them for long. */
    List<SinkRecord> toPut(@Nullable OpenStep step) {
        if (columnar != null && (step == null || step.takesAll())) {
            return columnar.rows();
        }
        List<SinkRecord> copy = new ArrayList<>(size());
        for (ConsumedRecord record : records()) {
            if (step == null || step.takes(record)) {
                copy.add(settings.reportsErrants() ? record : record.plain());
            }
        }
        return copy;
    }

    /** Drops the records of a partition that is read again. */
    void drop(TopicPartition partition) {
        records().removeIf(record -> record.readFrom().equals(partition));
    }

    void revoked(Collection<TopicPartition> partitions) {
        records().removeIf(record -> partitions.contains(record.readFrom()));
        dead.remove(partitions);
    }
}
