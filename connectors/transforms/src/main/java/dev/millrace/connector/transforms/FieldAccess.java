package dev.millrace.connector.transforms;

import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.Fields;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** Reads the fields of structs and maps, and copies them with one field changed. One thread only. */
final class FieldAccess {

    private static final int SCHEMAS_MAX = 64;

    /** Converters and sinks recognize a schema fastest by its identity. */
    private final Cache<Change, Schema> schemas = new LRUCache<>(SCHEMAS_MAX);

    private record Change(
            Schema struct, String name, @Nullable Schema field) {}

    static @Nullable Schema schema(@Nullable Schema parent, String name) {
        if (parent != null && parent.type() == Schema.Type.MAP) {
            return parent.valueSchema();
        }
        Field field = parent != null && parent.type() == Schema.Type.STRUCT ? parent.field(name) : null;
        return field == null ? null : field.schema();
    }

    /** Returns a field, or null if there is none. The fields of a null struct have a schema and no value. */
    static @Nullable SchemaAndValue get(SchemaAndValue parent, String name) {
        Schema schema = schema(parent.schema(), name);
        if (parent.value() instanceof Map<?, ?> map) {
            return map.containsKey(name) ? new SchemaAndValue(schema, map.get(name)) : null;
        }
        return schema == null
                ? null
                : new SchemaAndValue(
                        schema,
                        parent.value() instanceof Struct struct
                                ? Fields.value(struct, struct.schema().field(name))
                                : null);
    }

    /** Returns a copy with a field set, or removed if {@code field} is null. A null parent stays null, with the new schema. */
    SchemaAndValue with(SchemaAndValue parent, String name, @Nullable SchemaAndValue field) {
        if (parent.schema() != null && parent.schema().type() == Schema.Type.STRUCT) {
            Schema schema = changed(new Change(parent.schema(), name, field == null ? null : field.schema()));
            if (!(parent.value() instanceof Struct struct)) {
                return new SchemaAndValue(schema, null);
            }
            Struct copy = new Struct(schema);
            for (Field each : schema.fields()) {
                copy.put(
                        each,
                        field != null && each.name().equals(name)
                                ? field.value()
                                : Fields.value(struct, struct.schema().field(each.name())));
            }
            return new SchemaAndValue(schema, copy);
        }
        if (parent.value() == null) {
            return parent;
        }
        if (!(parent.value() instanceof Map<?, ?> map)) {
            throw new DataException("a " + parent.value().getClass().getSimpleName()
                    + " has no fields: check the path and the converter");
        }
        Map<Object, Object> copy = new LinkedHashMap<>(map);
        if (field == null) {
            copy.remove(name);
        } else {
            copy.put(name, field.value());
        }
        if (parent.schema() != null) {
            ConnectSchema.validateValue(parent.schema(), copy);
        }
        return new SchemaAndValue(parent.schema(), copy);
    }

    private Schema changed(Change change) {
        Schema schema = schemas.get(change);
        if (schema == null) {
            Map<String, Schema> types = ConnectTypes.members(change.struct());
            types.compute(change.name(), (name, before) -> change.field());
            schema = ConnectTypes.withMembers(change.struct(), types);
            schemas.put(change, schema);
        }
        return schema;
    }

    static Schema optional(Schema schema) {
        return schema.isOptional() ? schema : ConnectTypes.copy(schema, true, null, schema.parameters());
    }

    static SchemaAndValue optional(SchemaAndValue data) {
        if (data.schema() == null || data.schema().isOptional()) {
            return data;
        }
        Schema schema = optional(data.schema());
        if (!(data.value() instanceof Struct struct)) {
            return new SchemaAndValue(schema, data.value());
        }
        Struct copy = new Struct(schema);
        schema.fields().forEach(field -> copy.put(field, Fields.value(struct, field)));
        return new SchemaAndValue(schema, copy);
    }
}
