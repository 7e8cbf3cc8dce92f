package dev.millrace.schemas.converter.type;

import static org.apache.avro.Schema.Type.BYTES;
import static org.apache.avro.Schema.Type.FIXED;
import static org.apache.avro.Schema.Type.INT;
import static org.apache.avro.Schema.Type.LONG;
import static org.apache.avro.Schema.Type.STRING;

import dev.millrace.connector.values.LogicalType;
import dev.millrace.connector.values.ValueType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Avro's logical types, except {@code decimal}, each with its Connect schema.
 *
 * <p>Debezium's dates and milliseconds have no entry: Confluent's converter refuses {@code date}, {@code time-millis} and
 * {@code timestamp-millis} with another name than Connect's own.
 */
public enum StandardType {
    DATE("date", INT, LogicalType.CONNECT_DATE.builder()),
    TIME_MILLIS("time-millis", INT, LogicalType.CONNECT_TIME.builder()),
    TIME_MICROS("time-micros", LONG, LogicalType.MICRO_TIME.builder()),
    TIMESTAMP_MILLIS("timestamp-millis", LONG, LogicalType.CONNECT_TIMESTAMP.builder()),
    TIMESTAMP_MICROS("timestamp-micros", LONG, LogicalType.MICRO_TIMESTAMP.builder()),
    TIMESTAMP_NANOS("timestamp-nanos", LONG, LogicalType.NANO_TIMESTAMP.builder()),
    LOCAL_TIMESTAMP_MILLIS(
            "local-timestamp-millis", LONG, LogicalType.TIMESTAMP.builder().version(1)),
    LOCAL_TIMESTAMP_MICROS(
            "local-timestamp-micros",
            LONG,
            LogicalType.MICRO_TIMESTAMP.builder().version(1)),
    LOCAL_TIMESTAMP_NANOS(
            "local-timestamp-nanos", LONG, LogicalType.NANO_TIMESTAMP.builder().version(1)),
    UUID("uuid", STRING, LogicalType.UUID.builder()),
    FIXED_UUID("uuid", FIXED, LogicalType.UUID.builder()),
    DURATION("duration", FIXED, LogicalType.INTERVAL.builder()),
    BIG_DECIMAL("big-decimal", BYTES, LogicalType.VARIABLE_SCALE_DECIMAL.builder());

    static final int UUID_BYTES = 16;
    static final int DURATION_BYTES = 12;

    private final String avroName;
    private final org.apache.avro.Schema.Type carrier;

    @SuppressWarnings("ImmutableEnumChecker") // A built schema is immutable.
    private final Schema schema;

    StandardType(String avroName, org.apache.avro.Schema.Type carrier, SchemaBuilder schema) {
        this.avroName = avroName;
        this.carrier = carrier;
        this.schema = schema.build();
    }

    /** Returns the logical type of an Avro type. An unknown or unfit type is ignored, as Avro specifies. */
    static @Nullable StandardType of(org.apache.avro.Schema avro) {
        for (StandardType type : values()) {
            if (type.carrier == avro.getType() && type.avroName.equals(avro.getProp(Props.LOGICAL_TYPE))) {
                boolean fits = type.carrier != FIXED
                        || avro.getFixedSize() == (type == DURATION ? DURATION_BYTES : UUID_BYTES);
                return fits ? type : null;
            }
        }
        return null;
    }

    /** Returns the {@code logicalType} for a Connect schema that is written as this type; null if none fits. */
    public static @Nullable String nameFor(Schema schema, org.apache.avro.Schema.Type written) {
        for (StandardType type : values()) {
            if (type.carrier == written
                    && LogicalType.of(type.schema) == LogicalType.of(schema)
                    && ValueType.of(type.schema) == ValueType.of(schema)) {
                return type.avroName;
            }
        }
        return null;
    }

    Schema schema() {
        return schema;
    }
}
