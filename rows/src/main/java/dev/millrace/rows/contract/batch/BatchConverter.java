package dev.millrace.rows.contract.batch;

import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.storage.Converter;
import org.jspecify.annotations.Nullable;

/**
 * A converter that also takes whole batches of records with the same headers, with the same results as for single ones. It reports no errors here:
 * after null, the worker converts the records one by one, under its error policy. It must convert a null key to null.
 */
public interface BatchConverter extends Converter {
    /** Returns the bytes of each row. */
    @Nullable
    ColumnVector fromRows(String topic, SchemaAndRows rows);

    /** Reads {@code count} keys or values, at least one. Returns null if any of them is null. */
    @Nullable
    SchemaAndRows toRows(String topic, Headers headers, ColumnVector records, int count);
}
