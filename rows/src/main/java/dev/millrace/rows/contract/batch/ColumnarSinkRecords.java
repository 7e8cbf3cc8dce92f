package dev.millrace.rows.contract.batch;

import java.util.AbstractList;
import java.util.function.IntFunction;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** A sink's records of one partition, with the same schemas and headers, and no tombstones. Each call of {@link #get} creates a record. Task's thread only. */
public final class ColumnarSinkRecords extends AbstractList<SinkRecord> {

    /** The most records, unless the user sets {@code max.poll.records}. With Kafka's default, the polls would cost a quarter as much as their rows. */
    public static final int SIZE_MAX = 2_000;

    private final @Nullable SchemaAndRows keys;
    private final SchemaAndRows values;
    private final IntFunction<SinkRecord> records;

    public ColumnarSinkRecords(@Nullable SchemaAndRows keys, SchemaAndRows values, IntFunction<SinkRecord> records) {
        this.keys = keys;
        this.values = values;
        this.records = records;
    }

    public @Nullable SchemaAndRows keys() {
        return keys;
    }

    public SchemaAndRows values() {
        return values;
    }

    @Override
    public int size() {
        return values.rows().size();
    }

    @Override
    public SinkRecord get(int row) {
        return records.apply(row);
    }
}
