package dev.millrace.operations.records.format;

import dev.millrace.connect.task.PluginScope;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.avro.AvroTypes;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.schemas.client.TopicSchemas;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.JsonProperties;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.jspecify.annotations.Nullable;

/** Writes the values of JSON with one Avro schema of the registry. A field that is left out gets its default. One thread. */
final class AvroEncoder {

    private final String topic;
    private final Converter converter;
    private final Schema schema;

    AvroEncoder(String topic, Part part, int id, Codecs codecs) {
        Map<String, ?> fixedSchema =
                Map.of(RegistryConfig.AUTO_REGISTER, false, RegistryConfig.USE_ID, id, RegistryConfig.ID_STRICT, false);
        this.topic = topic;
        this.converter = codecs.avro(part, fixedSchema);
        this.schema = new TopicSchemas(new RegistryConfig(codecs.settings(fixedSchema)), part == Part.KEY)
                .forWriting(topic, Schema.create(Schema.Type.NULL))
                .schema();
    }

    /** Takes JSON. For a schema that is a string, the quotes may be left out. */
    byte[] encode(String text) throws ValueException {
        List<Schema> types = branches(schema);
        boolean isBare = types.size() == 1 && types.get(0).getType() == Schema.Type.STRING && !text.startsWith("\"");
        Object value = isBare ? text : JsonReader.read(text);
        if (value == null) {
            throw new ValueException("is null; send a tombstone for that");
        }
        Object complete = withDefaults(schema, value);
        return PluginScope.call(converter, () -> converter.fromConnectData(topic, null, complete));
    }

    private static @Nullable Object withDefaults(Schema type, @Nullable Object value) {
        if (type.isUnion()) {
            return ofUnion(type, value);
        }
        if (type.getType() == Schema.Type.ARRAY && value instanceof List<?> items) {
            return items.stream()
                    .map(item -> withDefaults(type.getElementType(), item))
                    .toList();
        }
        if (!(value instanceof Map<?, ?> given)) {
            return JsonProperties.NULL_VALUE.equals(value) ? null : value;
        }
        Map<Object, @Nullable Object> filled = new LinkedHashMap<>(given);
        if (type.getType() == Schema.Type.MAP) {
            filled.replaceAll((key, item) -> withDefaults(type.getValueType(), item));
        } else if (type.getType() == Schema.Type.RECORD) {
            for (Schema.Field field : type.getFields()) {
                String name = AvroTypes.connectName(field);
                if (given.containsKey(name)) {
                    requireBranch(name, field.schema(), given.get(name));
                    filled.put(name, withDefaults(field.schema(), given.get(name)));
                } else if (field.hasDefaultValue()) {
                    filled.put(name, defaultOf(field));
                }
            }
        }
        return filled;
    }

    private static void requireBranch(String field, Schema type, @Nullable Object value) {
        boolean isBare = value != null && !(value instanceof Map) && !JsonProperties.NULL_VALUE.equals(value);
        if (isBare && type.isUnion() && branches(type).size() > 1) {
            throw new DataException("field " + field + " has several types: name one, as in {\""
                    + branches(type).get(0).getName() + "\": ...}");
        }
    }

    /** A union of several types is an object with a field for the chosen one. */
    private static @Nullable Object ofUnion(Schema union, @Nullable Object value) {
        List<Schema> branches = branches(union);
        if (branches.size() == 1) {
            return withDefaults(branches.get(0), value);
        }
        if (!(value instanceof Map<?, ?> given)) {
            return JsonProperties.NULL_VALUE.equals(value) ? null : value;
        }
        Map<Object, @Nullable Object> filled = new LinkedHashMap<>(given);
        branches.forEach(
                branch -> filled.computeIfPresent(branch.getName(), (name, item) -> withDefaults(branch, item)));
        return filled;
    }

    private static @Nullable Object defaultOf(Schema.Field field) {
        Object value = field.defaultVal();
        if (value == null || JsonProperties.NULL_VALUE.equals(value)) {
            return null;
        }
        List<Schema> branches = branches(field.schema());
        Schema type = branches.get(0);
        Object typed = value instanceof byte[] unscaled
                        && unscaled.length > 0
                        && type.getLogicalType() instanceof LogicalTypes.Decimal decimal
                ? new BigDecimal(new BigInteger(unscaled), decimal.getScale())
                : withDefaults(type, value);
        return branches.size() == 1 ? typed : Collections.singletonMap(type.getName(), typed);
    }

    private static List<Schema> branches(Schema type) {
        return AvroTypes.members(AvroTypes.branches(type));
    }
}
