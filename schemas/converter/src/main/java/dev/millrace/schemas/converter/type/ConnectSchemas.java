package dev.millrace.schemas.converter.type;

import dev.millrace.connector.values.LogicalType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.avro.JsonProperties;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Copies Connect schemas with a change. A {@code SchemaBuilder} can't replace a part that is set. */
public final class ConnectSchemas {

    private ConnectSchemas() {}

    public static Schema optional(Schema schema, boolean optional) {
        return copy(schema, optional, schema.defaultValue(), parameters(schema));
    }

    public static Schema withDefault(Schema schema, @Nullable Object value) {
        return copy(schema, schema.isOptional(), value, parameters(schema));
    }

    public static Schema withParameters(Schema schema, Map<String, String> parameters) {
        return copy(schema, schema.isOptional(), schema.defaultValue(), parameters);
    }

    /** Returns a schema with further parameters, which replace those of the same name. */
    public static Schema plusParameters(Schema schema, Map<String, String> more) {
        Map<String, String> parameters = new LinkedHashMap<>(parameters(schema));
        parameters.putAll(more);
        return withParameters(schema, parameters);
    }

    public static Map<String, String> parameters(Schema schema) {
        return Objects.requireNonNullElse(schema.parameters(), Map.of());
    }

    /** Returns the parameters that an Avro type or field carries. */
    public static Map<String, String> carriedParameters(JsonProperties avro) {
        Map<String, String> parameters = new LinkedHashMap<>();
        if (avro.getObjectProp(Props.PARAMETERS) instanceof Map<?, ?> given) {
            given.forEach((name, value) ->
                    parameters.put(name.toString(), JsonProperties.NULL_VALUE.equals(value) ? null : value.toString()));
        }
        return parameters;
    }

    /**
     * Returns a schema with the name, version, doc and parameters that an Avro type carries.
     *
     * @param derived the schema that Avro's own attributes give. Its logical type stays, since it says what the bytes mean
     */
    public static Schema described(Schema derived, org.apache.avro.Schema avro) {
        String carriedName = avro.getProp(Props.NAME);
        boolean keepsLogicalType =
                LogicalType.of(derived) != null && !derived.name().equals(carriedName);
        Integer carriedVersion = avro.getObjectProp(Props.VERSION) instanceof Integer version ? version : null;
        Map<String, String> parameters = carriedParameters(avro);
        if (parameters.isEmpty()) {
            parameters.putAll(parameters(derived));
        }
        avro.forEachProperty((name, value) -> {
            if (name.startsWith(Props.SHARED_PREFIX)) {
                parameters.put(name, String.valueOf(value));
            }
        });
        return create(
                derived,
                derived.isOptional(),
                null,
                keepsLogicalType || carriedName == null ? derived.name() : carriedName,
                keepsLogicalType ? derived.version() : carriedVersion,
                avro.getProp(Props.DOC),
                parameters);
    }

    /** Returns the name for a record, an enum or a fixed; null if its name stands for none. */
    public static @Nullable String name(org.apache.avro.Schema avro) {
        return avro.getFullName().startsWith(Props.DEFAULT_RECORD) ? null : avro.getFullName();
    }

    /** Returns whether a struct stands for a union. */
    public static boolean isUnion(Schema schema) {
        return schema.type() == Schema.Type.STRUCT && Props.UNION.equals(schema.name());
    }

    private static Schema copy(
            Schema schema, boolean optional, @Nullable Object defaultValue, Map<String, String> parameters) {
        return create(schema, optional, defaultValue, schema.name(), schema.version(), schema.doc(), parameters);
    }

    private static Schema create(
            Schema shape,
            boolean optional,
            @Nullable Object defaultValue,
            @Nullable String name,
            @Nullable Integer version,
            @Nullable String doc,
            Map<String, String> parameters) {
        Schema.Type type = shape.type();
        return new ConnectSchema(
                type,
                optional,
                defaultValue,
                name,
                version,
                doc,
                parameters.isEmpty() ? null : Collections.unmodifiableMap(parameters),
                type == Schema.Type.STRUCT ? shape.fields() : null,
                type == Schema.Type.MAP ? shape.keySchema() : null,
                type == Schema.Type.MAP || type == Schema.Type.ARRAY ? shape.valueSchema() : null);
    }
}
