package dev.millrace.rows.connect;

import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/** Maps Connect's schemas to types, and back. */
public final class ConnectTypes {

    private static final String PRECISION = "connect.decimal.precision";

    private ConnectTypes() {}

    /** Returns a schema's logical type; null without one, or when a transform has kept the name for another type. */
    public static @Nullable LogicalType logicalType(@Nullable Schema schema) {
        if (schema == null || schema.name() == null) {
            return null;
        }
        LogicalType type = LogicalType.of(schema.name(), schema.version() != null);
        return type != null && type.carrier() == carrier(schema) ? type : null;
    }

    public static ValueType valueType(Schema schema) {
        LogicalType logical = logicalType(schema);
        return logical == null ? carrier(schema) : logical.valueType();
    }

    /** Returns whether a schema's values are numbers that need not be whole. */
    public static boolean hasFractions(Schema schema) {
        return switch (valueType(schema)) {
            case FLOAT32, FLOAT64 -> true;
            case DECIMAL -> !"0".equals(parameters(schema).get(Decimal.SCALE_FIELD));
            default -> false;
        };
    }

    /** Starts the schema of a logical type. A {@link LogicalType#CONNECT_DECIMAL} has the scale 0. */
    public static SchemaBuilder builder(LogicalType type) {
        if (type == LogicalType.CONNECT_DECIMAL) {
            return Decimal.builder(0);
        }
        SchemaBuilder schema =
                SchemaBuilder.type(Schema.Type.valueOf(type.carrier().name())).name(type.schemaName());
        if (type == LogicalType.VARIABLE_SCALE_DECIMAL) {
            schema.field(LogicalType.SCALE, Schema.INT32_SCHEMA).field(LogicalType.DIGITS, Schema.BYTES_SCHEMA);
        }
        return type.hasVersion() ? schema.version(1) : schema;
    }

    /** @param precision 0 for any number of digits */
    public static SchemaBuilder decimal(int precision, int scale) {
        SchemaBuilder decimal = Decimal.builder(scale);
        return precision > 0 ? decimal.parameter(PRECISION, Integer.toString(precision)) : decimal;
    }

    /** Returns the digits of a decimal; 0 if its schema does not tell them. */
    public static int precision(Schema decimal) {
        return parameter(decimal, PRECISION);
    }

    /** Returns the digits after the point; 0 for a schema without a fixed scale. */
    public static int scale(Schema decimal) {
        return parameter(decimal, Decimal.SCALE_FIELD);
    }

    public static Map<String, String> parameters(Schema schema) {
        return Objects.requireNonNullElse(schema.parameters(), Map.of());
    }

    /** @param value null removes the parameter */
    static Schema withParameter(Schema type, String name, @Nullable String value) {
        Map<String, String> parameters = new LinkedHashMap<>(parameters(type));
        parameters.compute(name, (same, old) -> value);
        return copy(type, type.isOptional(), parameters.isEmpty() ? null : parameters);
    }

    private static int parameter(Schema schema, String name) {
        String text = parameters(schema).get(name);
        return text != null && text.matches("[-+]?\\d{1,9}") ? Integer.parseInt(text) : 0;
    }

    /** Starts a struct that is named after its place. Avro would number it, and a new struct would rename those after it. */
    public static SchemaBuilder nestedStruct(String place) {
        UUID hash = UUID.nameUUIDFromBytes(place.getBytes(StandardCharsets.UTF_8));
        return SchemaBuilder.struct().name("Struct_" + Long.toHexString(hash.getLeastSignificantBits()));
    }

    /** Returns the type of a schema, whatever its name. */
    public static ValueType carrier(Schema schema) {
        return switch (schema.type()) {
            case BOOLEAN -> ValueType.BOOLEAN;
            case INT8 -> ValueType.INT8;
            case INT16 -> ValueType.INT16;
            case INT32 -> ValueType.INT32;
            case INT64 -> ValueType.INT64;
            case FLOAT32 -> ValueType.FLOAT32;
            case FLOAT64 -> ValueType.FLOAT64;
            case STRING -> ValueType.STRING;
            case BYTES -> ValueType.BYTES;
            case ARRAY -> ValueType.ARRAY;
            case MAP -> ValueType.MAP;
            case STRUCT -> ValueType.STRUCT;
        };
    }

    /** Returns a schema that differs in these two parts. */
    public static Schema copy(Schema type, boolean optional, @Nullable Map<String, String> parameters) {
        return copy(type, optional, type.defaultValue(), parameters);
    }

    /** Returns a schema that differs in these three parts. */
    public static Schema copy(
            Schema type, boolean optional, @Nullable Object defaultValue, @Nullable Map<String, String> parameters) {
        return new ConnectSchema(
                type.type(),
                optional,
                defaultValue,
                type.name(),
                type.version(),
                type.doc(),
                parameters,
                type.type() == Schema.Type.STRUCT ? type.fields() : null,
                Fields.keySchema(type),
                Fields.valueSchema(type));
    }

    /** Returns a new map with the fields of a struct, the {@code key} and {@code value} of a map, or the {@code value} of an array. */
    public static Map<String, Schema> members(Schema type) {
        Map<String, Schema> members = new LinkedHashMap<>();
        if (type.type() == Schema.Type.MAP) {
            members.put("key", type.keySchema());
        }
        if (type.type() == Schema.Type.STRUCT) {
            type.fields().forEach(field -> members.put(field.name(), field.schema()));
        } else if (!type.type().isPrimitive()) {
            members.put("value", type.valueSchema());
        }
        return members;
    }

    /** Returns a schema with other {@link #members}, and so without a default. */
    public static Schema withMembers(Schema type, Map<String, Schema> members) {
        List<Field> fields = new ArrayList<>();
        members.forEach((name, member) -> fields.add(new Field(name, fields.size(), member)));
        boolean isStruct = type.type() == Schema.Type.STRUCT;
        return new ConnectSchema(
                type.type(),
                type.isOptional(),
                null,
                type.name(),
                type.version(),
                type.doc(),
                type.parameters(),
                isStruct ? fields : null,
                isStruct ? null : members.get("key"),
                isStruct ? null : members.get("value"));
    }
}
