package dev.millrace.rows.contract.batch;

import org.apache.kafka.connect.storage.Converter;
import org.jspecify.annotations.Nullable;

/**
 * A converter that also takes whole batches of records without headers, with the same results as for single ones. It reports no errors here:
 * after null, the worker converts the records one by one, under its error policy. A missing key has no bytes.
 */
public interface BatchConverter extends Converter {
    /** Returns the bytes of each row. */
    @Nullable
    ColumnVector fromRows(String topic, SchemaAndRows rows);

    /** Reads the first of some keys or values, of which there is at least one. Returns null also if one is missing. */
    @Nullable
    SchemaAndRows toRows(String topic, ColumnVector records, int count);
}
