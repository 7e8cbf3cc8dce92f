package dev.millrace.connector.parquet.type;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Conversions;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.EnumLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.Float16LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.JsonLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.StringLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UUIDLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/** Maps scalar types to Parquet's and back. */
public final class ScalarTypes {

    private ScalarTypes() {}

    /** Returns the column for a schema. A nested one becomes JSON text. */
    public static StoredType stored(Schema schema, DecimalTypes decimals) {
        return switch (ConnectTypes.valueType(schema)) {
            case BOOLEAN -> new StoredType(PrimitiveTypeName.BOOLEAN, null, Conversions::toBoolean);
            case INT8 ->
                new StoredType(PrimitiveTypeName.INT32, LogicalTypeAnnotation.intType(8, true), Numbers::toInt8);
            case INT16 ->
                new StoredType(PrimitiveTypeName.INT32, LogicalTypeAnnotation.intType(16, true), Numbers::toInt16);
            case INT32 -> new StoredType(PrimitiveTypeName.INT32, null, Numbers::toInt32);
            case INT64 -> new StoredType(PrimitiveTypeName.INT64, null, Numbers::toInt64);
            case FLOAT32 -> new StoredType(PrimitiveTypeName.FLOAT, null, Numbers::toFloat32);
            case FLOAT64 -> new StoredType(PrimitiveTypeName.DOUBLE, null, Numbers::toFloat64);
            case DECIMAL -> decimals.stored(schema);
            case STRING -> TextTypes.text(schema);
            case TIME_WITH_ZONE, INTERVAL -> TextTypes.text(schema).withHint(ConnectTypes.logicalType(schema));
            case JSON, ARRAY, MAP, STRUCT -> TextTypes.json(schema);
            case UUID -> TextTypes.uuid();
            case BYTES ->
                new StoredType(
                        PrimitiveTypeName.BINARY,
                        null,
                        value -> Conversions.toBytes(Objects.requireNonNull(ConnectValues.toJava(schema, value))));
            case DURATION ->
                new StoredType(PrimitiveTypeName.INT64, null, ConnectTypes.logicalType(schema), Numbers::toInt64);
            case DATE, TIME, TIMESTAMP, LOCAL_TIMESTAMP -> TimeTypes.stored(schema);
        };
    }

    /**
     * Returns the schema for a column. One with an unknown annotation has its physical type.
     *
     * @param hint from the footer
     * @param hasInfinity whether the column's statistics have one
     */
    public static LoadedType loaded(
            PrimitiveType column, boolean isOptional, @Nullable LogicalType hint, boolean hasInfinity) {
        LogicalTypeAnnotation annotation = column.getLogicalTypeAnnotation();
        if (annotation instanceof DecimalLogicalTypeAnnotation decimal) {
            return DecimalTypes.loaded(decimal, isOptional, hint == LogicalType.VARIABLE_SCALE_DECIMAL);
        }
        LoadedType time = TimeTypes.loaded(column, isOptional, hasInfinity);
        if (time != null) {
            return time;
        }
        if (hint != null) {
            return LoadedType.ofJava(
                    ConnectTypes.builder(hint),
                    isOptional,
                    value -> value instanceof Binary ? TextTypes.loadText(value) : value);
        }
        if (annotation instanceof IntLogicalTypeAnnotation whole) {
            return whole(whole, isOptional);
        }
        return switch (column.getPrimitiveTypeName()) {
            case BOOLEAN -> LoadedType.of(SchemaBuilder.bool(), isOptional, value -> value);
            case INT32 -> LoadedType.of(SchemaBuilder.int32(), isOptional, value -> value);
            case INT64 -> LoadedType.of(SchemaBuilder.int64(), isOptional, value -> value);
            case FLOAT -> LoadedType.of(SchemaBuilder.float32(), isOptional, value -> value);
            case DOUBLE -> LoadedType.of(SchemaBuilder.float64(), isOptional, value -> value);
            default -> binary(annotation, isOptional);
        };
    }

    /** An unsigned number gets the next wider type. */
    private static LoadedType whole(IntLogicalTypeAnnotation type, boolean isOptional) {
        return switch (type.isSigned() ? type.getBitWidth() : 2 * type.getBitWidth()) {
            case 8 -> LoadedType.of(SchemaBuilder.int8(), isOptional, Numbers::toInt8);
            case 16 -> LoadedType.of(SchemaBuilder.int16(), isOptional, Numbers::toInt16);
            case 32 -> LoadedType.of(SchemaBuilder.int32(), isOptional, value -> value);
            case 64 ->
                LoadedType.of(
                        SchemaBuilder.int64(),
                        isOptional,
                        value -> value instanceof Integer bits ? (Object) Integer.toUnsignedLong(bits) : value);
            default ->
                LoadedType.of(
                        ConnectTypes.decimal(20, 0),
                        isOptional,
                        value -> new BigDecimal(Long.toUnsignedString((Long) value)));
        };
    }

    private static LoadedType binary(@Nullable LogicalTypeAnnotation annotation, boolean isOptional) {
        if (annotation instanceof StringLogicalTypeAnnotation || annotation instanceof EnumLogicalTypeAnnotation) {
            return LoadedType.of(SchemaBuilder.string(), isOptional, TextTypes::loadText);
        }
        if (annotation instanceof JsonLogicalTypeAnnotation) {
            return LoadedType.of(ConnectTypes.builder(LogicalType.JSON), isOptional, TextTypes::loadText);
        }
        if (annotation instanceof UUIDLogicalTypeAnnotation) {
            return LoadedType.of(ConnectTypes.builder(LogicalType.UUID), isOptional, TextTypes::loadUuid);
        }
        if (annotation instanceof Float16LogicalTypeAnnotation) {
            return LoadedType.of(
                    SchemaBuilder.float32(), isOptional, value -> float16(((Binary) value).get2BytesLittleEndian()));
        }
        return LoadedType.of(SchemaBuilder.bytes(), isOptional, value -> ((Binary) value).getBytes());
    }

    /** Java has this conversion from release 20 on. */
    private static float float16(short bits) {
        int exponent = (bits >> 10) & 0x1f;
        int fraction = bits & 0x3ff;
        float size = switch (exponent) {
            case 0 -> Math.scalb((float) fraction, -24);
            case 0x1f -> fraction == 0 ? Float.POSITIVE_INFINITY : Float.NaN;
            default -> Math.scalb((float) (fraction | 0x400), exponent - 25);
        };
        return bits < 0 ? -size : size;
    }
}
