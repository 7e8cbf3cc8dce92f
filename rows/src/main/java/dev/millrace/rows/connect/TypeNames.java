package dev.millrace.rows.connect;

import dev.millrace.rows.type.LogicalType;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/** The names by which settings declare the type of a field. */
public final class TypeNames {

    public static final String ALL = "string, boolean, int8, int16, int32, int64, float32, float64, decimal(SCALE),"
            + " decimal, date, time, time(6), time(9), timestamp, timestamp(6), timestamp(9), local_timestamp(6),"
            + " local_timestamp(9), duration, bytes, json, and [TYPE] for a list";

    private static final Pattern DECIMAL = Pattern.compile("decimal\\(\\s*([-+]?\\d{1,4})\\s*\\)");

    private TypeNames() {}

    /**
     * Starts the schema of a type. The elements of a list are optional.
     *
     * @throws IllegalArgumentException for an unknown name
     */
    public static SchemaBuilder builder(String name) {
        if (name.startsWith("[") && name.endsWith("]")) {
            return SchemaBuilder.array(optional(name.substring(1, name.length() - 1)));
        }
        Matcher decimal = DECIMAL.matcher(name);
        if (decimal.matches()) {
            return Decimal.builder(Integer.parseInt(decimal.group(1)));
        }
        return switch (name) {
            case "string" -> SchemaBuilder.string();
            case "boolean" -> SchemaBuilder.bool();
            case "int8" -> SchemaBuilder.int8();
            case "int16" -> SchemaBuilder.int16();
            case "int32" -> SchemaBuilder.int32();
            case "int64" -> SchemaBuilder.int64();
            case "float32" -> SchemaBuilder.float32();
            case "float64" -> SchemaBuilder.float64();
            case "decimal" -> ConnectTypes.builder(LogicalType.VARIABLE_SCALE_DECIMAL);
            case "date" -> ConnectTypes.builder(LogicalType.CONNECT_DATE);
            case "time" -> ConnectTypes.builder(LogicalType.CONNECT_TIME);
            case "time(6)" -> ConnectTypes.builder(LogicalType.MICRO_TIME);
            case "time(9)" -> ConnectTypes.builder(LogicalType.NANO_TIME);
            case "timestamp" -> ConnectTypes.builder(LogicalType.CONNECT_TIMESTAMP);
            case "timestamp(6)" -> ConnectTypes.builder(LogicalType.MICRO_TIMESTAMP);
            case "timestamp(9)" -> ConnectTypes.builder(LogicalType.NANO_TIMESTAMP);
            case "local_timestamp(6)" -> ConnectTypes.builder(LogicalType.LOCAL_MICRO_TIMESTAMP);
            case "local_timestamp(9)" -> ConnectTypes.builder(LogicalType.LOCAL_NANO_TIMESTAMP);
            case "duration" -> ConnectTypes.builder(LogicalType.MICRO_DURATION);
            case "bytes" -> SchemaBuilder.bytes();
            case "json" -> ConnectTypes.builder(LogicalType.JSON);
            default -> throw new IllegalArgumentException("unknown type '" + name + "'; there are " + ALL);
        };
    }

    public static Schema optional(String name) {
        return builder(name).optional().build();
    }

    /** Returns the name of one of Connect's own types. Any other logical type has the name of its carrier. */
    public static String ofConnect(Schema schema) {
        LogicalType logical = ConnectTypes.logicalType(schema);
        if (logical == LogicalType.CONNECT_DECIMAL) {
            return "decimal("
                    + (schema.parameters() == null ? "" : schema.parameters().get(Decimal.SCALE_FIELD)) + ")";
        }
        boolean isOwn = logical != null && logical.schemaName().startsWith("org.apache.kafka.");
        return isOwn
                ? ConnectTypes.valueType(schema).name().toLowerCase(Locale.ROOT)
                : schema.type().getName();
    }
}
