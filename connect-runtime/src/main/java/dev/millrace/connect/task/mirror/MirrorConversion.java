package dev.millrace.connect.task.mirror;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.mirror.Conversion;
import dev.millrace.connect.mirror.Round;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.task.error.RecordSkippedException;
import dev.millrace.connect.task.source.SourceTaskSettings;
import dev.millrace.connect.task.source.TransactionRecords;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.batch.ColumnarSourceRecords;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.producer.RecordBlock;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Transforms and converts the rows of a mirror. Task's thread only. */
public final class MirrorConversion implements Conversion, AutoCloseable {

    /** The transformations take a row's topic or key from its value, which a log's delete lacks, or they rename topics. */
    static final class UnfitForLogException extends RetriableException {
        private static final long serialVersionUID = 1;

        UnfitForLogException(String topic) {
            super("the transforms change the topic or the key of " + topic);
        }
    }

    /** The producer's own part of a request. */
    private static final int OVERHEAD_BYTES = 512;

    private final SourceTaskSettings settings;
    private final Transformations<SourceRecord> transformations;
    private final Converters converters;
    private final int requestBytesMax;

    /** The topics whose first row has the key of its tombstone. */
    private final Set<String> fitting = new HashSet<>();

    private boolean isForLog;
    private @Nullable String failedTopic;

    public MirrorConversion(
            SourceTaskSettings settings,
            Transformations<SourceRecord> transformations,
            Converters converters,
            int requestBytesMax) {
        this.settings = settings;
        this.transformations = transformations;
        this.converters = converters;
        this.requestBytesMax = requestBytesMax;
    }

    void begin(boolean forLog) {
        isForLog = forLog;
        failedTopic = null;
    }

    /** Returns the topic of the change that has failed, or null. */
    @Nullable
    String failedTopic() {
        return failedTopic;
    }

    ProducerRecord<byte[], byte[]> key(String topic, String text) {
        return converters.toBroker(new SourceRecord(null, null, topic, Schema.STRING_SCHEMA, text, null, null));
    }

    @Override
    public boolean hasTransformations() {
        return !transformations.links().isEmpty();
    }

    boolean takesBatches() {
        return transformations.onlyFilter() && converters.takeBatches();
    }

    @Override
    public void addRows(List<SourceRecord> rows, Round round) {
        ColumnarSourceRecords kept = rows instanceof ColumnarSourceRecords columns && takesBatches()
                ? Transformations.filter(transformations, columns)
                : null;
        RecordBlock block = kept == null || kept.isEmpty() ? null : converters.toBlock(kept);
        if (block == null) {
            Conversion.super.addRows(kept == null ? rows : kept, round);
        } else {
            round.addAll(requireNonNull(kept).get(0), block);
        }
    }

    @Override
    public void addRow(SourceRecord row, Round round) {
        try {
            SourceRecord transformed = transform(row);
            if (transformed != null) {
                round.add(transformed, converters.toBroker(transformed, settings.errors()));
            }
        } catch (RecordSkippedException e) {
            throw refusal(e);
        }
    }

    @Override
    public @Nullable ProducerRecord<byte[], byte[]> change(SourceRecord change) {
        failedTopic = change.topic();
        try {
            SourceRecord transformed = transform(change);
            if (transformed == null) {
                transformed = transform(tombstone(change));
            }
            var record = transformed == null ? null : converters.toBroker(transformed, settings.errors());
            if (record != null && TransactionRecords.bytes(record) > requestBytesMax - OVERHEAD_BYTES) {
                throw Code.ROW_TOO_LARGE.error(
                        "A row of {} has {} bytes; shorten it, or raise {producer.override.max.request.size} and the topic's max.message.bytes",
                        Term.table(record.topic()),
                        TransactionRecords.bytes(record));
            }
            failedTopic = null;
            return record;
        } catch (RecordSkippedException e) {
            throw refusal(e);
        }
    }

    private @Nullable SourceRecord transform(SourceRecord record) throws RecordSkippedException {
        settings.errors().processing(record);
        SourceRecord transformed = transformations.apply(record, settings.errors());
        if (isForLog && transformed != null && hasTransformations()) {
            boolean isFirst = record.key() != null && transformed.value() != null && fitting.add(record.topic());
            if (!transformed.topic().equals(record.topic()) || (isFirst && !deletes(tombstone(record), transformed))) {
                throw new UnfitForLogException(record.topic());
            }
        }
        return transformed;
    }

    private boolean deletes(SourceRecord tombstone, SourceRecord row) {
        try {
            SourceRecord transformed = transformations.apply(tombstone);
            return transformed != null
                    && transformed.key() != null
                    && transformed.value() == null
                    && Arrays.equals(
                            converters.toBroker(transformed).key(),
                            converters.toBroker(row).key());
        } catch (DataException needsValue) {
            return false;
        }
    }

    private static SourceRecord tombstone(SourceRecord row) {
        SourceRecord tombstone = row.newRecord(
                row.topic(), row.kafkaPartition(), row.keySchema(), row.key(), null, null, row.timestamp());
        tombstone.headers().remove(TableDescription.HEADER);
        return tombstone;
    }

    private ConnectException refusal(RecordSkippedException cause) {
        return Code.BAD_ROW
                .of(
                        "A mirror can't set a row aside; correct it: {}",
                        settings.counters().lastRecordError())
                .toException(cause);
    }

    @Override
    public void close() {
        transformations.close();
    }
}
