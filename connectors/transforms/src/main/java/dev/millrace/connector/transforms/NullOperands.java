package dev.millrace.connector.transforms;

import dev.millrace.rows.connect.Fields;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;

/** Finds out whether an expression has failed for a null field: it then behaves otherwise with a value in its place. */
final class NullOperands {

    private NullOperands() {}

    /** Returns the record with a sample in each null field of its value. */
    static ConnectRecord<?> replace(ConnectRecord<?> record) {
        return record.value() instanceof Struct value
                ? record.newRecord(
                        record.topic(),
                        record.kafkaPartition(),
                        record.keySchema(),
                        record.key(),
                        record.valueSchema(),
                        replace(value),
                        record.timestamp())
                : record;
    }

    private static Struct replace(Struct struct) {
        Struct filled = new Struct(struct.schema());
        for (Field field : struct.schema().fields()) {
            Object value = Fields.value(struct, field);
            Object present = value == null ? SampleValues.of(field.schema()) : value;
            filled.put(field, present instanceof Struct nested ? replace(nested) : present);
        }
        return filled;
    }
}
