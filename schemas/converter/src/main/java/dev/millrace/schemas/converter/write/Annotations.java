package dev.millrace.schemas.converter.write;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.Props;
import dev.millrace.rows.avro.StandardType;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.schemas.converter.type.Decimals;
import dev.millrace.schemas.converter.type.MappingOptions;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.avro.JsonProperties;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Adds the properties of an Avro type: its logical type, and the parts of a Connect schema that Avro has no place for. */
final class Annotations {

    private final MappingOptions options;
    private final boolean wide;

    Annotations(MappingOptions options, boolean wide) {
        this.options = options;
        this.wide = wide;
    }

    /**
     * Adds the properties to a new type, and returns it.
     *
     * @param isRenamed whether the type has another name than the schema
     */
    org.apache.avro.Schema add(Schema schema, org.apache.avro.Schema type, boolean isRenamed) throws ValueException {
        DefaultValue fallback = null;
        if (schema.defaultValue() != null && options.writesMetadata()) {
            // The encoding of the default depends on the other properties, and a type can't reorder its properties.
            var twin = new org.apache.avro.Schema.Parser().parse(type.toString());
            properties(schema, twin, null, isRenamed).forEach(twin::addProp);
            fallback = new DefaultValue(schema, twin, options);
        }
        properties(schema, type, fallback, isRenamed).forEach(type::addProp);
        return type;
    }

    /** Returns parameters as the value of a property. */
    static Map<String, Object> carried(Map<String, String> parameters) {
        Map<String, Object> carried = new LinkedHashMap<>();
        parameters.forEach((name, value) -> carried.put(name, value == null ? JsonProperties.NULL_VALUE : value));
        carried.remove(Props.FIELD_DEFAULT);
        return carried;
    }

    /** The order is Confluent's, since a registry finds a schema by its text. */
    private Map<String, Object> properties(
            Schema schema, org.apache.avro.Schema type, @Nullable DefaultValue fallback, boolean isRenamed)
            throws ValueException {
        Map<String, Object> properties = new LinkedHashMap<>();
        Map<String, String> parameters = new LinkedHashMap<>(ConnectTypes.parameters(schema));
        boolean isDecimal = ConnectTypes.logicalType(schema) == LogicalType.CONNECT_DECIMAL;
        if (isDecimal) {
            int scale = Decimals.scale(schema);
            properties.put(Props.SCALE, Math.max(0, scale));
            properties.put(Props.PRECISION, Decimals.precision(schema, wide));
            if (scale < 0) {
                properties.put(Props.NEGATIVE_SCALE, scale);
                parameters.put(Decimal.SCALE_FIELD, "0");
            }
        }
        if (options.writesMetadata()) {
            Map<String, Object> carried = carried(parameters);
            putIfPresent(properties, Props.DOC, schema.doc());
            putIfPresent(properties, Props.VERSION, schema.version());
            putIfPresent(properties, Props.PARAMETERS, carried.isEmpty() ? null : carried);
            if (fallback != null && fallback.json() == null) {
                properties.put(Props.BINARY_DEFAULT, Base64.getEncoder().encodeToString(fallback.binary()));
            } else if (fallback != null && !parameters.containsKey(Props.FIELD_DEFAULT)) {
                putIfPresent(properties, Props.DEFAULT, fallback.json());
            }
            putIfPresent(properties, Props.NAME, schema.name());
            if (schema.type() == Schema.Type.INT8 || schema.type() == Schema.Type.INT16) {
                properties.put(Props.TYPE, schema.type().getName());
            }
        } else if (isRenamed && !isDecimal) {
            properties.put(Props.NAME, schema.name());
        }
        putIfPresent(
                properties, Props.LOGICAL_TYPE, StandardType.nameFor(ConnectTypes.logicalType(schema), type.getType()));
        parameters.forEach((name, value) -> {
            if (name.startsWith(Props.SHARED_PREFIX)) {
                putIfPresent(properties, name, value);
            }
        });
        return properties;
    }

    private static void putIfPresent(Map<String, Object> properties, String name, @Nullable Object value) {
        if (value != null) {
            properties.put(name, value);
        }
    }
}
