package dev.millrace.schemas.converter.type;

import static dev.millrace.rows.connect.ConnectTypes.parameters;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.Fields;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.avro.JsonProperties;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Field;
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

    /** Returns a schema that has no builder in it: the given one, or a copy with the present state of each. */
    public static Schema built(Schema schema) throws ValueException {
        return hasBuilder(schema, 0) ? build(schema, 0) : schema;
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
                ConnectTypes.logicalType(derived) != null && !derived.name().equals(carriedName);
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
        return new ConnectSchema(
                derived.type(),
                derived.isOptional(),
                null,
                keepsLogicalType || carriedName == null ? derived.name() : carriedName,
                keepsLogicalType ? derived.version() : carriedVersion,
                avro.getProp(Props.DOC),
                parameters.isEmpty() ? null : Collections.unmodifiableMap(parameters),
                derived.type() == Schema.Type.STRUCT ? derived.fields() : null,
                Fields.keySchema(derived),
                Fields.valueSchema(derived));
    }

    /** Returns the name for a record, an enum or a fixed; null if its name stands for none. */
    public static @Nullable String name(org.apache.avro.Schema avro) {
        return avro.getFullName().startsWith(Props.DEFAULT_RECORD) ? null : avro.getFullName();
    }

    /** Returns whether a struct stands for a union. */
    public static boolean isUnion(Schema schema) {
        return schema.type() == Schema.Type.STRUCT && Props.UNION.equals(schema.name());
    }

    private static boolean hasBuilder(Schema schema, int depth) throws ValueException {
        if (!(schema instanceof ConnectSchema)) {
            return true;
        }
        requireDepth(depth);
        if (schema.type() == Schema.Type.STRUCT) {
            for (Field field : schema.fields()) {
                if (hasBuilder(field.schema(), depth + 1)) {
                    return true;
                }
            }
        }
        return (schema.type() == Schema.Type.MAP && hasBuilder(schema.keySchema(), depth + 1))
                || (hasElements(schema) && hasBuilder(schema.valueSchema(), depth + 1));
    }

    private static Schema build(@Nullable Schema schema, int depth) throws ValueException {
        if (schema == null) {
            throw new ValueException("lacks the schema of its elements");
        }
        requireDepth(depth);
        Map<String, Schema> members = ConnectTypes.members(schema);
        for (Map.Entry<String, Schema> member : members.entrySet()) {
            member.setValue(build(member.getValue(), depth + 1));
        }
        Map<String, String> parameters = schema.parameters() == null ? null : new LinkedHashMap<>(schema.parameters());
        return ConnectTypes.copy(
                ConnectTypes.withMembers(schema, members), schema.isOptional(), schema.defaultValue(), parameters);
    }

    /** A builder can hold itself. */
    private static void requireDepth(int depth) throws ValueException {
        if (depth >= BinaryInput.DEPTH_MAX) {
            throw BinaryInput.tooDeep(BinaryInput.DEPTH_MAX);
        }
    }

    private static boolean hasElements(Schema schema) {
        return schema.type() == Schema.Type.MAP || schema.type() == Schema.Type.ARRAY;
    }

    private static Schema copy(
            Schema schema, boolean optional, @Nullable Object defaultValue, Map<String, String> parameters) {
        return ConnectTypes.copy(
                schema, optional, defaultValue, parameters.isEmpty() ? null : Collections.unmodifiableMap(parameters));
    }
}
