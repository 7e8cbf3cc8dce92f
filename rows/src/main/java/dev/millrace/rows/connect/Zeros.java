package dev.millrace.rows.connect;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/** Makes up the simplest value of a type, for a record that stands for its schemas. */
public final class Zeros {

    private Zeros() {}

    /** Returns a value of a schema. All fields of a struct have one. */
    public static Object of(Schema schema) {
        ValueType type = ConnectTypes.valueType(schema);
        if (type == ValueType.STRUCT) {
            Struct struct = new Struct(schema);
            schema.fields().forEach(field -> struct.put(field, of(field.schema())));
            return struct;
        }
        try {
            return Objects.requireNonNull(ConnectValues.toConnect(schema, of(type)));
        } catch (ValueException e) {
            throw new IllegalStateException("each type holds its zero", e);
        }
    }

    /** Returns a Java value that converts to a type. */
    public static Object of(ValueType type) {
        return switch (type) {
            case BOOLEAN -> false;
            case DATE -> LocalDate.EPOCH;
            case TIME, TIME_WITH_ZONE -> LocalTime.MIDNIGHT;
            case TIMESTAMP, LOCAL_TIMESTAMP -> Instant.EPOCH;
            case DURATION, INTERVAL -> Duration.ZERO;
            case UUID -> new UUID(0, 0).toString();
            case BYTES -> new byte[0];
            case ARRAY -> List.of();
            case MAP, STRUCT -> Map.of();
            default -> 0L;
        };
    }
}
