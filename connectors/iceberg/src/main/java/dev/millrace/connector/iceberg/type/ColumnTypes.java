package dev.millrace.connector.iceberg.type;

import dev.millrace.connector.parquet.type.DecimalTypes;
import dev.millrace.connector.parquet.type.ScalarTypes;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.WiderTypes;
import java.util.List;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.kafka.connect.data.Schema;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;

/** Maps the schemas of records to Iceberg's types. */
public record ColumnTypes(DecimalTypes decimals) {

    /** @param ids gives the ids of nested fields */
    Type of(Schema schema, IntSupplier ids) {
        return of(schema, ids, List.of());
    }

    private Type of(Schema schema, IntSupplier ids, List<Schema> enclosing) {
        if (enclosing.stream().anyMatch(outer -> outer == schema)) {
            return Types.StringType.get(); // Iceberg has no recursive types.
        }
        List<Schema> path = Stream.concat(enclosing.stream(), Stream.of(schema)).toList();
        return switch (ConnectTypes.valueType(schema)) {
            case BOOLEAN -> Types.BooleanType.get();
            case INT8, INT16, INT32 -> Types.IntegerType.get();
            case INT64 -> Types.LongType.get();
            case FLOAT32 -> Types.FloatType.get();
            case FLOAT64 -> Types.DoubleType.get();
            case DECIMAL ->
                ScalarTypes.stored(schema, decimals).annotation() instanceof DecimalLogicalTypeAnnotation decimal
                        ? Types.DecimalType.of(decimal.getPrecision(), decimal.getScale())
                        : Types.StringType.get();
            case STRING, JSON, TIME_WITH_ZONE, DURATION, INTERVAL -> Types.StringType.get();
            case UUID -> Types.UUIDType.get();
            case BYTES -> Types.BinaryType.get();
            case DATE -> Types.DateType.get();
            case TIME -> Types.TimeType.get();
            case TIMESTAMP -> Types.TimestampType.withZone();
            case LOCAL_TIMESTAMP -> Types.TimestampType.withoutZone();
            case ARRAY -> Types.ListType.ofOptional(ids.getAsInt(), of(schema.valueSchema(), ids, path));
            case MAP ->
                Types.MapType.ofOptional(
                        ids.getAsInt(),
                        ids.getAsInt(),
                        of(schema.keySchema(), ids, path),
                        of(schema.valueSchema(), ids, path));
            case STRUCT ->
                schema.fields().isEmpty()
                        ? Types.StringType.get()
                        : Types.StructType.of(schema.fields().stream()
                                .map(field -> NestedField.optional(
                                        ids.getAsInt(), field.name(), of(field.schema(), ids, path)))
                                .toList());
        };
    }

    /** Returns a scalar type that holds the values of two others. */
    Type join(Type one, Type other) {
        return of(WiderTypes.of(schemaOf(one), schemaOf(other)), () -> 0);
    }

    /** A nested type counts as its text. */
    private static Schema schemaOf(Type type) {
        return switch (type.typeId()) {
            case BOOLEAN -> Schema.BOOLEAN_SCHEMA;
            case INTEGER -> Schema.INT32_SCHEMA;
            case LONG -> Schema.INT64_SCHEMA;
            case FLOAT -> Schema.FLOAT32_SCHEMA;
            case DOUBLE -> Schema.FLOAT64_SCHEMA;
            case DECIMAL ->
                ConnectTypes.decimal(((Types.DecimalType) type).precision(), ((Types.DecimalType) type).scale())
                        .build();
            case DATE, TIME, TIMESTAMP ->
                ConnectTypes.builder(Values.counting(type)).build();
            default -> Schema.STRING_SCHEMA;
        };
    }
}
