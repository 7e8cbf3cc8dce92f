package dev.millrace.rows.avro;

import dev.millrace.rows.type.LogicalType;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Avro's logical types, each with the logical type that has the same values.
 *
 * <p>Debezium's dates and milliseconds have no entry: Confluent's converter refuses {@code date}, {@code time-millis} and
 * {@code timestamp-millis} with another name than Connect's own.
 */
public enum StandardType {
    DECIMAL("decimal", Schema.Type.BYTES, LogicalType.CONNECT_DECIMAL),
    FIXED_DECIMAL("decimal", Schema.Type.FIXED, LogicalType.CONNECT_DECIMAL),
    BIG_DECIMAL("big-decimal", Schema.Type.BYTES, LogicalType.VARIABLE_SCALE_DECIMAL),
    DATE("date", Schema.Type.INT, LogicalType.CONNECT_DATE),
    TIME_MILLIS("time-millis", Schema.Type.INT, LogicalType.CONNECT_TIME),
    TIME_MICROS("time-micros", Schema.Type.LONG, LogicalType.MICRO_TIME),
    TIMESTAMP_MILLIS("timestamp-millis", Schema.Type.LONG, LogicalType.CONNECT_TIMESTAMP),
    TIMESTAMP_MICROS("timestamp-micros", Schema.Type.LONG, LogicalType.MICRO_TIMESTAMP),
    TIMESTAMP_NANOS("timestamp-nanos", Schema.Type.LONG, LogicalType.NANO_TIMESTAMP),
    LOCAL_TIMESTAMP_MILLIS("local-timestamp-millis", Schema.Type.LONG, LogicalType.LOCAL_TIMESTAMP),
    LOCAL_TIMESTAMP_MICROS("local-timestamp-micros", Schema.Type.LONG, LogicalType.LOCAL_MICRO_TIMESTAMP),
    LOCAL_TIMESTAMP_NANOS("local-timestamp-nanos", Schema.Type.LONG, LogicalType.LOCAL_NANO_TIMESTAMP),
    UUID("uuid", Schema.Type.STRING, LogicalType.UUID),
    FIXED_UUID("uuid", Schema.Type.FIXED, LogicalType.UUID),
    DURATION("duration", Schema.Type.FIXED, LogicalType.INTERVAL);

    static final int UUID_BYTES = 16;
    static final int DURATION_BYTES = 12;

    private final String avroName;
    private final Schema.Type carrier;
    private final LogicalType logicalType;

    StandardType(String avroName, Schema.Type carrier, LogicalType logicalType) {
        this.avroName = avroName;
        this.carrier = carrier;
        this.logicalType = logicalType;
    }

    /** Returns the logical type of an Avro type. An unknown or unfit type is ignored, as Avro specifies. */
    public static @Nullable StandardType of(Schema avro) {
        for (StandardType type : values()) {
            if (type.carrier == avro.getType() && type.avroName.equals(avro.getProp(Props.LOGICAL_TYPE))) {
                return type.fits(avro) ? type : null;
            }
        }
        return null;
    }

    /** Returns the logical type for one of Avro's names, whatever carries it; null for an unknown name. */
    public static @Nullable LogicalType named(String avroName) {
        return Stream.of(values())
                .filter(type -> type.avroName.equals(avroName))
                .map(StandardType::logicalType)
                .findFirst()
                .orElse(null);
    }

    /** Returns the {@code logicalType} for values that are written as this Avro type; null if none fits. */
    public static @Nullable String nameFor(@Nullable LogicalType logicalType, Schema.Type written) {
        for (StandardType type : values()) {
            if (type.carrier == written && type.logicalType == logicalType) {
                return type.avroName;
            }
        }
        return null;
    }

    public LogicalType logicalType() {
        return logicalType;
    }

    private boolean fits(Schema avro) {
        return switch (this) {
            case FIXED_UUID -> avro.getFixedSize() == UUID_BYTES;
            case DURATION -> avro.getFixedSize() == DURATION_BYTES;
            default -> true;
        };
    }
}
