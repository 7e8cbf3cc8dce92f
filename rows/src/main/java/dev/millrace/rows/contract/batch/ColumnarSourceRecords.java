package dev.millrace.rows.contract.batch;

import java.util.AbstractList;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** A source's records of one topic, schema and source partition, with the same headers. Each call of {@link #get} creates a record. One thread at a time. */
public final class ColumnarSourceRecords extends AbstractList<SourceRecord> {
    private final SourceRecord model;
    private final @Nullable SchemaAndRows keys;
    private final SchemaAndRows values;
    private final IntFunction<Map<String, ?>> offsets;

    /**
     * @param model has the source partition, the topic, the partition, the timestamp and the headers of all rows
     * @param offsets returns the source offset after a row
     */
    public ColumnarSourceRecords(
            SourceRecord model,
            @Nullable SchemaAndRows keys,
            SchemaAndRows values,
            IntFunction<Map<String, ?>> offsets) {
        this.model = model;
        this.keys = keys;
        this.values = values;
        this.offsets = offsets;
    }

    public SourceRecord model() {
        return model;
    }

    public @Nullable SchemaAndRows keys() {
        return keys;
    }

    public SchemaAndRows values() {
        return values;
    }

    /** Returns the records with these indexes. */
    public ColumnarSourceRecords pick(int[] rows) {
        return new ColumnarSourceRecords(
                model,
                keys == null
                        ? null
                        : new SchemaAndRows(keys.schema(), keys.rows().pick(rows)),
                new SchemaAndRows(values.schema(), values.rows().pick(rows)),
                row -> offsets.apply(rows[row]));
    }

    @Override
    public int size() {
        return values.rows().size();
    }

    @Override
    public SourceRecord get(int row) {
        return new SourceRecord(
                model.sourcePartition(),
                offsets.apply(Objects.checkIndex(row, size())),
                model.topic(),
                model.kafkaPartition(),
                keys == null ? null : keys.schema().schema(),
                keys == null ? null : keys.value(row),
                values.schema().schema(),
                values.value(row),
                model.timestamp(),
                model.headers().duplicate());
    }
}
