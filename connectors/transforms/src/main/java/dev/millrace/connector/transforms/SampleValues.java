package dev.millrace.connector.transforms;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;

/** Makes up a small value of a schema, to learn the schema that a transformation turns it into. None is zero, which divides nothing. */
final class SampleValues {

    private SampleValues() {}

    static Object of(Schema schema) {
        return switch (ResultSchemas.kind(schema)) {
            case "struct" -> {
                Struct struct = new Struct(schema);
                schema.fields().stream()
                        .filter(field -> !field.schema().isOptional())
                        .forEach(field -> struct.put(field, of(field.schema())));
                yield struct;
            }
            case "array" -> List.of();
            case "map" -> Map.of();
            case "string" -> "1";
            case "boolean" -> false;
            case "bytes" -> new byte[0];
            case "timestamp" -> Timestamp.toLogical(Timestamp.SCHEMA, 0);
            default -> one(schema);
        };
    }

    private static Object one(Schema schema) {
        try {
            return Objects.requireNonNull(ConnectValues.toConnect(schema, 1L));
        } catch (ValueException e) {
            throw new IllegalStateException("each type of number has a one", e);
        }
    }

    /** Returns the record with a sample in each null field of its value. */
    static ConnectRecord<?> fillNulls(ConnectRecord<?> record) {
        return record.value() instanceof Struct value
                ? RecordPath.withValue(record, record.valueSchema(), fillNulls(value))
                : record;
    }

    private static Struct fillNulls(Struct struct) {
        Struct filled = new Struct(struct.schema());
        for (Field field : struct.schema().fields()) {
            Object value = Fields.value(struct, field);
            Object present = value == null ? of(field.schema()) : value;
            filled.put(field, present instanceof Struct nested ? fillNulls(nested) : present);
        }
        return filled;
    }
}
