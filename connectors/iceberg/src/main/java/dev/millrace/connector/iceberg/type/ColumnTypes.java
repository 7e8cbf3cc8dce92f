package dev.millrace.connector.iceberg.type;

import dev.millrace.connector.parquet.type.DecimalTypes;
import dev.millrace.connector.parquet.type.ScalarTypes;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.WiderTypes;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.type.LogicalType;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.jspecify.annotations.Nullable;

/** Maps the schemas of records to Iceberg's types, and back. */
public record ColumnTypes(DecimalTypes decimals) {

    /** The default scale. A column with less has it by the user's choice. */
    private static final int SCALE_GROWS_FROM = 18;
    /** Leaves ten digits before the point. */
    private static final int SCALE_GROWS_TO = 28;

    /** Returns whether a type is the one for decimals without a fixed scale, so that its last zeros are no part of the values. */
    public static boolean isPadded(Type type) {
        return type instanceof Types.DecimalType decimal
                && decimal.precision() == DecimalTypes.PRECISION_MAX
                && decimal.scale() >= SCALE_GROWS_FROM;
    }

    /** Returns the type with enough digits after the point for a value, such as an average; null if the column has them, or can't get them. */
    public static @Nullable Type finer(Type type, Schema schema, @Nullable Object value) {
        if (!isPadded(type) || !isVariable(schema) || !(value instanceof BigDecimal number)) {
            return null;
        }
        int scale = number.stripTrailingZeros().scale();
        return scale > ((Types.DecimalType) type).scale() && scale <= SCALE_GROWS_TO
                ? Types.DecimalType.of(DecimalTypes.PRECISION_MAX, scale)
                : null;
    }

    /** Returns the type that a field wants of an existing column, which keeps the scale to which it has grown. */
    Type beside(NestedField old, Schema schema, Type wanted) {
        boolean hasGrown = isVariable(schema)
                && isPadded(wanted)
                && isPadded(old.type())
                && ((Types.DecimalType) old.type()).scale() > decimals.variableScale();
        return hasGrown ? old.type() : wanted;
    }

    private static boolean isVariable(Schema schema) {
        return ConnectTypes.logicalType(schema) == LogicalType.VARIABLE_SCALE_DECIMAL;
    }

    /** @param ids gives the ids of nested fields */
    Type of(Schema schema, IntSupplier ids) {
        return of(schema, ids, List.of());
    }

    @SuppressWarnings("ReferenceEquality")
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
        return of(WiderTypes.of(comparable(one), comparable(other)), () -> 0);
    }

    /** All but booleans, numbers and times count as their text. */
    private static Schema comparable(Type type) {
        return switch (type.typeId()) {
            case BOOLEAN, INTEGER, LONG, FLOAT, DOUBLE, DECIMAL, DATE, TIME, TIMESTAMP ->
                builder(type, "").build();
            default -> Schema.STRING_SCHEMA;
        };
    }

    /**
     * Returns the schema for the values of a field.
     *
     * @param parent the path to the field's struct, with a dot at its end; empty for a column
     */
    public static Schema schemaOf(NestedField field, String parent) {
        SchemaBuilder schema = builder(field.type(), parent + field.name());
        return (field.isOptional() ? schema.optional() : schema).build();
    }

    private static SchemaBuilder builder(Type type, String path) {
        Map<String, Schema> members = new LinkedHashMap<>();
        if (type.isNestedType()) {
            type.asNestedType().fields().forEach(field -> members.put(field.name(), schemaOf(field, path + ".")));
        }
        return switch (type.typeId()) {
            case BOOLEAN -> SchemaBuilder.bool();
            case INTEGER -> SchemaBuilder.int32();
            case LONG -> SchemaBuilder.int64();
            case FLOAT -> SchemaBuilder.float32();
            case DOUBLE -> SchemaBuilder.float64();
            case DECIMAL ->
                ConnectTypes.decimal(((Types.DecimalType) type).precision(), ((Types.DecimalType) type).scale());
            case DATE, TIME, TIMESTAMP -> ConnectTypes.builder(Values.counting(type));
            case STRING -> SchemaBuilder.string();
            case UUID -> ConnectTypes.builder(LogicalType.UUID);
            case BINARY, FIXED -> SchemaBuilder.bytes();
            case LIST -> SchemaBuilder.array(members.get("element"));
            case MAP -> SchemaBuilder.map(members.get("key"), members.get("value"));
            case STRUCT -> {
                SchemaBuilder struct = ConnectTypes.nestedStruct(path);
                members.forEach(struct::field);
                yield struct;
            }
            default ->
                throw Code.TABLE_MISMATCH.error(
                        "column {} has the type {}, which can't be read; leave its table out", Term.column(path), type);
        };
    }
}
