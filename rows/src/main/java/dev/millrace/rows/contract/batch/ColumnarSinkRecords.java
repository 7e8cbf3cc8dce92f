package dev.millrace.rows.contract.batch;

import java.util.AbstractList;
import java.util.function.IntFunction;
import org.apache.kafka.connect.sink.SinkRecord;

/** A sink's records of one partition and schema, without headers or tombstones. Each call of {@link #get} creates a record. Task's thread only. */
public final class ColumnarSinkRecords extends AbstractList<SinkRecord> {
    private final SchemaAndRows values;
    private final IntFunction<SinkRecord> records;

    public ColumnarSinkRecords(SchemaAndRows values, IntFunction<SinkRecord> records) {
        this.values = values;
        this.records = records;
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
