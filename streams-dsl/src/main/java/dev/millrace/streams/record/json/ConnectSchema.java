package dev.millrace.streams.record.json;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.json.JsonPrimitive;
import dev.millrace.rows.schema.ParsedSchema;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Conversion;
import dev.millrace.streams.record.DeclaredType;
import dev.millrace.streams.record.mapping.JavaTypes;
import dev.millrace.streams.record.mapping.Shape;
import dev.millrace.streams.record.mapping.Shapes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A schema as Connect's envelope has it. An empty one stands for JSON without a schema. */
record ConnectSchema(Map<?, ?> json) {

    static final ConnectSchema NONE = new ConnectSchema(Map.of());

    static ConnectSchema of(@Nullable Object json) {
        return json instanceof Map<?, ?> map ? new ConnectSchema(map) : NONE;
    }

    boolean is(String type) {
        return type.equals(json.get("type"));
    }

    /** Returns whether a value in JSON stands for itself. */
    boolean isPlain() {
        return json.get("name") == null && !is("bytes");
    }

    /** Returns whether text is nothing but text, and bytes are nothing but bytes. Otherwise text may stand for JSON or for Base64. */
    boolean isExact() {
        return json.containsKey(ParsedSchema.IS_EXACT);
    }

    /** Returns whether this is a single value of Protobuf, and the reader knows a version that repeats it. */
    boolean isItemOf(DeclaredType type) {
        return type.raw() == List.class && part("parameters").json.containsKey(ParsedSchema.HAS_PRESENCE);
    }

    /** Returns whether Protobuf writes nothing for empty text. */
    boolean omitsEmptyText() {
        return "false".equals(part("parameters").json.get(ParsedSchema.HAS_PRESENCE));
    }

    /** Returns the numbers of an enum or boolean of Protobuf, by their symbols. */
    Map<String, Object> numbers() {
        var numbers = new LinkedHashMap<String, Object>();
        part("parameters").json.forEach((key, number) -> {
            if (key instanceof String name && name.startsWith(ParsedSchema.NUMBER_OF)) {
                numbers.put(name.substring(ParsedSchema.NUMBER_OF.length()), Long.valueOf(number.toString()));
            }
        });
        return numbers;
    }

    /** Returns the schema of an array's "items", or of a map's "keys" or "values". */
    ConnectSchema part(String name) {
        return of(json.get(name));
    }

    /** Returns a struct's fields by name. */
    Map<String, ConnectSchema> fields() {
        var fields = new LinkedHashMap<String, ConnectSchema>();
        if (json.get("fields") instanceof List<?> list) {
            list.stream()
                    .map(ConnectSchema::of)
                    .forEach(field -> fields.put(String.valueOf(field.json.get("field")), field));
        }
        return fields;
    }

    @Nullable
    LogicalType logicalType() {
        return LogicalType.of(String.valueOf(json.get("name")), json.get("version") != null);
    }

    /** Returns the function from a value in JSON to the value that it stands for. */
    Conversion decoder() throws ValueException {
        Conversion logical =
                JavaTypes.from(logicalType(), part("parameters").json.get(LogicalType.SCALE));
        if (is("bytes")) {
            Conversion bytes = JavaTypes.to(DeclaredType.of(byte[].class));
            return value -> logical.apply(value instanceof String ? bytes.apply(value) : value);
        }
        return logical;
    }

    /** Returns the schema of a shape as JSON. Only the whole key or value, and the parts of a decimal, are required. */
    static Map<String, Object> describe(Shape shape, boolean optional) {
        var schema = new LinkedHashMap<String, Object>();
        if (shape instanceof Shape.Scalar scalar) {
            schema.put("type", JsonPrimitive.typeName(scalar.carrier()));
            LogicalType logical = scalar.logical();
            if (logical != null) {
                schema.put("name", logical.schemaName());
            }
            if (logical != null && logical.hasVersion()) {
                schema.put("version", 1);
            }
            var parameters = new TreeMap<>(scalar.columnParameters());
            if (logical == LogicalType.CONNECT_DECIMAL) {
                parameters.put(LogicalType.SCALE, String.valueOf(scalar.scale()));
                if (scalar.precision() > 0) {
                    parameters.put(Props.DECLARED_PRECISION, String.valueOf(scalar.precision()));
                }
            }
            if (!parameters.isEmpty()) {
                schema.put("parameters", parameters);
            }
        } else if (shape instanceof Shape.Struct struct) {
            schema.put("type", "struct");
            schema.put("name", struct.name());
            schema.put(
                    "fields",
                    struct.fields().stream()
                            .map(field -> describe(field, !struct.equals(Shapes.DECIMAL)))
                            .toList());
        } else if (shape instanceof Shape.ListOf list) {
            schema.put("type", "array");
            schema.put("items", describe(list.items(), true));
        } else if (shape instanceof Shape.MapOf map) {
            schema.put("type", "map");
            schema.put("keys", Map.of("type", "string"));
            schema.put("values", describe(map.values(), true));
        }
        schema.put("optional", optional);
        return schema;
    }

    private static Map<String, Object> describe(Shape.Field field, boolean optional) {
        Map<String, Object> schema = describe(field.shape(), optional);
        schema.put("field", field.name());
        return schema;
    }
}
